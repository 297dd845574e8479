/** WebSocket adapter for the chat engine. */
import type { Socket, SocketEvents } from "../chat/engine.ts";

export function openSocket(
  api: URL,
  conversationId: string,
  canRollOver: boolean,
  events: SocketEvents,
): Socket {
  const url = new URL(`conversations/${conversationId}/live?rollover=${canRollOver}`, api);
  url.protocol = url.protocol.replace("http", "ws");

  let socket: WebSocket;
  try {
    socket = new WebSocket(url);
  } catch {
    setTimeout(() => events.onClose(1006));
    return { send() {}, close() {} };
  }

  socket.onopen = events.onOpen;
  socket.onmessage = ({ data }) => events.onFrame(data);
  socket.onclose = ({ code }) => events.onClose(code);

  return {
    send(text) {
      if (socket.readyState === WebSocket.OPEN) {
        socket.send(text);
      }
    },
    close() {
      socket.close(1000);
    },
  };
}
