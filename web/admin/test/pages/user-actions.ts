/** User actions and assertions. Each helper waits for its element. Names and labels match exactly. */
import { type ByRoleMatcher, fireEvent, screen, waitFor, within } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { expect } from "vitest";

type Name = string | RegExp;

export const find = (role: ByRoleMatcher, name?: Name, scope = document.body) =>
  within(scope).findByRole(role, name ? { name } : {});

export const field = (label: Name) => screen.findByLabelText(label, { selector: "input, select, textarea" });

export const click = async (role: ByRoleMatcher, name: Name, scope?: HTMLElement) =>
  userEvent.click(await find(role, name, scope));

export const press = (name: Name, scope?: HTMLElement) => click("button", name, scope);

export const pressEnter = () => userEvent.keyboard("{Enter}");

export const expand = async (summary: string) => userEvent.click(await screen.findByText(summary));

export async function chooseFromMenu(menu: Name, item: Name): Promise<void> {
  await press(menu);
  await click("menuitem", item);
}

export async function fill(label: Name, value: string): Promise<void> {
  const input = await field(label);
  expect(input).toBeEnabled();
  await userEvent.click(input);
  fireEvent.change(input, { target: { value } });
}

export const select = async (label: Name, option: string) =>
  userEvent.selectOptions(await field(label), option);

export const expectText = (text: Name, scope = document.body) =>
  waitFor(() => expect(scope).toHaveTextContent(text));

export const expectNoText = (text: Name, scope = document.body) =>
  waitFor(() => expect(scope).not.toHaveTextContent(text));

export const expectGone = (role: ByRoleMatcher, name?: Name) =>
  waitFor(() => expect(screen.queryByRole(role, name ? { name } : {})).toBeNull());

export async function expectFieldError(label: Name, message: Name): Promise<void> {
  const input = await field(label);
  await waitFor(() => expect(input).toHaveAccessibleDescription(message));
  expect(input).toHaveAttribute("aria-invalid", "true");
}
