const camera =
  "M5 6h8q2 0 2 2v8q0 2-2 2H5q-2 0-2-2V8q0-2 2-2M15 10.5L21 7v10l-6-3.5";

/** SVG paths in a 24 by 24 box. */
export const callsIcons = {
  callCamera: camera,
  callCameraOff: `${camera}M2 3l17 18`,
  callExpand: "M14 4h6v6M20 4l-6 6M10 20H4v-6M4 20l6-6",
  callMicrophoneOff:
    "M9 5.5a3 3 0 0 1 6 .5v5M9 9v2a3 3 0 0 0 4.5 2.6M5.5 11a6.5 6.5 0 0 0 10.6 5M18.5 11q0 1.5-.6 2.7M12 17.5V21M3 3l18 18",
  hangUp: "M2 13c5-5.5 15-5.5 20 0l-2 3-4-1.5V12q-4-1.3-8 0v2.5L4 16z",
  roomLike: "M12 20C-3 10.5 6.5.5 12 7.5 17.5.5 27 10.5 12 20z",
};
