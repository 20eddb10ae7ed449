export { useAttachments, type Attachments } from "./attachments.js";
export type { PendingFile, Recording } from "./pending-files.js";
export { usePhotos, type Photo, type Photos } from "./photos.js";
