/** SVG paths in a 24 by 24 box. */
export const peopleIcons = {};
