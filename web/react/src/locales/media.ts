/** The English texts for photos and other media. */
export const mediaEn = {};

/** The same in Simplified Chinese. */
export const mediaZh: typeof mediaEn = {};
