/** An import carries the names of all the files that it needs. Here they are not part of the first load. */
export const onDutyLines = () => import("./on-duty.tsx");
export const awayDialog = () => import("./away-dialog.tsx");
