/** Describes a ground that excludes a source from a list, with how far back it counts. */
export const groundText = ({ days, name }: { days: number, name: string }) => `近 ${days % 365 ? `${days} 天` : `${days / 365} 年`}${name}`
