/** The widget's stylesheets, in cascade order. */
import tokens from "../../../tokens/tokens.css?inline";
import contact from "./style/contact.css?inline";
import fields from "./style/fields.css?inline";
import form from "./style/form.css?inline";
import messages from "./style/messages.css?inline";
import panel from "./style/panel.css?inline";

export const styles = tokens + panel + messages + fields + form + contact;
