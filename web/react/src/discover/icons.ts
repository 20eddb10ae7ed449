/** SVG paths in a 24 by 24 box. */
export const discoverIcons = {
  directory: "M3 12a9 9 0 1 0 18 0a9 9 0 1 0-18 0M16 8l-2.2 5.8L8 16l2.2-5.8z",
  inviteLink:
    "M9 15l6-6M11 6l1-1a5 5 0 0 1 7 7l-1 1M13 18l-1 1a5 5 0 0 1-7-7l1-1",
  official: "M12 2l8 3v7q0 7-8 10-8-3-8-10V5zM8.5 12l2.5 2.5 4.5-5",
};
