import type { Socket, SocketEvents } from "./engine.ts";

/** Connects a WebSocket to the engine. */
export function adaptWebSocket(socket: WebSocket, events: SocketEvents): Socket {
  socket.onopen = () => events.opened();
  socket.onmessage = ({ data }) => events.frame(data);
  socket.onclose = ({ code }) => events.closed(code);
  return {
    send(text: string) {
      if (socket.readyState === WebSocket.OPEN) {
        socket.send(text);
      }
    },
    close() {
      socket.onopen = socket.onmessage = socket.onclose = null;
      socket.close(1000);
    },
  };
}
