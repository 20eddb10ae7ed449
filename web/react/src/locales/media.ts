import { count } from "./plural.js";

/** The English texts for photos and other media. */
export const mediaEn = {
  attachments: "Attachments",
  dropFiles: "Drop files to attach them",
  noFolders: "Folders cannot be sent. Attach the files inside.",
  tooManyFiles: (most: number) => `You can attach up to ${most} files at once.`,
  sendOriginals: "Send original photos, in full size",
  videoUnchanged: "Videos are sent unchanged, with any location in them.",
  preparingFiles: (n: number) => `Preparing ${count(n, "file")}…`,
  notSentYet: (caption: string) => `Not sent yet: ${caption}`,
  cannotStrip: (name: string) =>
    `${name} may show where it was taken, and this cannot be removed.`,
  sendAnyway: "Send it anyway",
  fileLost: (name: string) => `${name} is no longer here. Attach it again.`,
  stopRecording: "Stop and listen",
  nowPlaying: "Now playing",
  gallery: "Photos",
  previousPhoto: "Previous photo",
  nextPhoto: "Next photo",
  zoomIn: "Zoom in",
  zoomOut: "Zoom out",
  downloadPhoto: "Download",
};

/** The same in Simplified Chinese. */
export const mediaZh: typeof mediaEn = {
  attachments: "附件",
  dropFiles: "松开以添加文件",
  noFolders: "无法发送文件夹，请添加其中的文件。",
  tooManyFiles: (most) => `一次最多添加 ${most} 个文件。`,
  sendOriginals: "发送原图",
  videoUnchanged: "视频按原样发送，可能含有位置信息。",
  preparingFiles: (n) => `正在处理 ${n} 个文件…`,
  notSentYet: (caption) => `尚未发送：${caption}`,
  cannotStrip: (name) => `${name} 可能含有拍摄位置，且无法去除。`,
  sendAnyway: "仍然发送",
  fileLost: (name) => `${name} 已不可用，请重新添加。`,
  stopRecording: "停止并试听",
  nowPlaying: "正在播放",
  gallery: "图片",
  previousPhoto: "上一张",
  nextPhoto: "下一张",
  zoomIn: "放大",
  zoomOut: "缩小",
  downloadPhoto: "下载",
};
