/** SVG paths in a 24 by 24 box. */
export const actionsIcons = {
  poll: "M6 20v-8M12 20V4M18 20v-5",
};
