/** Renders a prompt with buttons. The first is the primary action. */

export type Choice = [label: string, chosen: () => void | Promise<void>];

const step = document.getElementById("step") as HTMLElement;

function add(tag: string, text: string): HTMLElement {
  const element = step.appendChild(document.createElement(tag));
  element.textContent = text;
  return element;
}

export function show(sentence: string, choices: Choice[]): void {
  step.textContent = "";
  const heading = add("h2", sentence);
  heading.tabIndex = -1;
  heading.focus();
  for (const [label, chosen] of choices) {
    add("button", label).onclick = async ({ detail }) => {
      // Ignore the second click of a double tap, which would land on the next screen.
      if (detail > 1 || step.hasAttribute("aria-busy")) return;
      step.querySelector("[role=alert]")?.remove();
      step.setAttribute("aria-busy", "true");
      await chosen();
      step.removeAttribute("aria-busy");
    };
  }
}

export function complain(sentence: string): void {
  add("p", sentence).setAttribute("role", "alert");
}
