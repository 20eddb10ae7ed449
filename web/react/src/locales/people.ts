/** The English texts for people and groups. */
export const peopleEn = {};

/** The same in Simplified Chinese. */
export const peopleZh: typeof peopleEn = {};
