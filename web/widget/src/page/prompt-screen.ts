/** Renders a prompt with buttons. The first is the primary action. */

export type Choice = [label: string, chosen: () => void | Promise<void>];

const container = document.getElementById("step") as HTMLElement;

function appendElement(tag: string, text: string): HTMLElement {
  const element = container.appendChild(document.createElement(tag));
  element.textContent = text;
  return element;
}

export function showScreen(message: string, choices: Choice[]): void {
  container.textContent = "";
  const heading = appendElement("h2", message);
  heading.tabIndex = -1;
  heading.focus();

  for (const [label, onSelect] of choices) {
    appendElement("button", label).onclick = async ({ detail }) => {
      // Ignore the second click of a double tap, which would land on the next screen.
      if (detail > 1 || container.hasAttribute("aria-busy")) {
        return;
      }

      container.querySelector("[role=alert]")?.remove();
      container.setAttribute("aria-busy", "true");
      await onSelect();
      container.removeAttribute("aria-busy");
    };
  }
}

export function showError(message: string): void {
  appendElement("p", message).setAttribute("role", "alert");
}
