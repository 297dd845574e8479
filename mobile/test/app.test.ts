// One test file, because loading React Native takes longer than most flows.
import "./flows/login.ts";
import "./flows/chat.ts";
import "./flows/offline.ts";
import "./flows/attachments.ts";
import "./flows/notifications.ts";
