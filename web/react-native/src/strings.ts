import type { Permission } from "./adapters.js";

/** The English texts that only phones need. */
export const phoneEn = {
  goBack: "Back",
  photoLibrary: "Photos",
  takePhoto: "Camera",
  chatDetails: "Chat details",
  openSettings: "Open settings",
  permissionDenied: {
    camera: "To take photos, allow this app to use the camera.",
    photos: "To send photos, allow this app to read them.",
    microphone: "To record messages, allow this app to use the microphone.",
    notifications:
      "Notifications are off, so you see new messages only in this app.",
  } satisfies Record<Permission, string>,
};

/** The texts that only phones need. */
export type PhoneStrings = typeof phoneEn;

/** The same in Simplified Chinese. */
export const phoneZh: PhoneStrings = {
  goBack: "返回",
  photoLibrary: "照片",
  takePhoto: "拍摄",
  chatDetails: "聊天详情",
  openSettings: "打开设置",
  permissionDenied: {
    camera: "要拍摄照片，请允许此应用使用相机。",
    photos: "要发送照片，请允许此应用访问照片。",
    microphone: "要录制语音，请允许此应用使用麦克风。",
    notifications: "通知已关闭，你只能在应用内看到新消息。",
  },
};
