/** Each dynamic import embeds its dependency list. This indirection keeps those lists out of the initial bundle. */
export const loadOnCallList = () => import("./on-call-list.tsx");
export const loadTimeOffDialog = () => import("./time-off-dialog.tsx");
