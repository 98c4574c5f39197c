/** The last day for objections; there is none until a firm without an account is told on paper. */
export const objectionEnd = (rating: { withoutAccount: boolean, toldOn?: string | null, objectUntil: string }): string =>
  rating.withoutAccount && !rating.toldOn ? '未起算' : rating.objectUntil
