/** The eight directions, each 45 degrees on from north. */
export const compass = ['北', '东北', '东', '东南', '南', '西南', '西', '西北']

/** Parses the wind directions in the URL, in degrees, one for each hour. */
export const hoursOf = (wind: string): number[] => wind.split(',').filter(Boolean).map(Number).filter(Number.isFinite)

/** The hourly wind directions, rounded to the eight compass points and without duplicates. */
export const directionsIn = (wind: string): number[] => [...new Set(hoursOf(wind).map(hour => Math.round(hour / 45) % 8 * 45))].sort((a, b) => a - b)
