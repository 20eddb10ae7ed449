const person = "M6 8a4 4 0 1 0 8 0a4 4 0 1 0-8 0M3 20q.5-5 7-5t7 5";

/** SVG paths in a 24 by 24 box. */
export const peopleIcons = {
  addPerson: `${person}M19 8v6M16 11h6`,
  announcement: "M4 10v4h4l8 5V5l-8 5zM19.5 10v4",
  ban: "M3 12a9 9 0 1 0 18 0a9 9 0 1 0-18 0M5.6 5.6l12.8 12.8",
  device: "M5 5h14v11H5zM2.5 19.5h19",
  person: "M8 8a4 4 0 1 0 8 0a4 4 0 1 0-8 0M5 20q.5-5 7-5t7 5",
  settings: "M4 7h9M17 7h3M4 17h3M11 17h9M13 4.5h4v5h-4zM7 14.5h4v5H7z",
  shield: "M12 3l7 3v6q0 6-7 9-7-3-7-9V6z",
};
