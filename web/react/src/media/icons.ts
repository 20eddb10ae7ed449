/** SVG paths in a 24 by 24 box. */
export const mediaIcons = {
  download: "M12 4v11M7 10.5l5 5 5-5M5 20h14",
  photo: "M4 5h16v14H4zM4 16l5-5 4 4 2-2 5 5M15.5 9v.1",
  stopRecording: "M7 7h10v10H7z",
};
