/** The English texts for calls and live rooms. */
export const callsEn = {};

/** The same in Simplified Chinese. */
export const callsZh: typeof callsEn = {};
