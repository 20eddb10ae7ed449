export { useRights, type Action, type Denial, type Rights } from "./rights.js";
