/** SVG paths in a 24 by 24 box. */
export const composeIcons = {
  hourglass: "M6 3h12M6 21h12M7.5 3v4L12 12l-4.5 5v4M16.5 3v4L12 12l4.5 5v4",
  warning: "M3 12a9 9 0 1 0 18 0a9 9 0 1 0-18 0M12 7.5v5.5M12 16.2v.3",
};
