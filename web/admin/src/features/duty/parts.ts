/** Each dynamic import embeds its dependency list. This indirection keeps those lists out of the initial bundle. */
export const onDutyLines = () => import("./on-duty.tsx");
export const awayDialog = () => import("./away-dialog.tsx");
