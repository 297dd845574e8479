/** Who is on duty, and who is away. */
import { ok, route } from "./route.ts";

export const DUTY = [route("GET", "/duty", () => ok({ shifts: [], absences: [] }))];
