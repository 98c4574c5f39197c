import { toMillis, shortText, type Instant } from '@/ui/format'

/** Why a photo cannot be part of the visit that began at `startedAt`; undefined when it can. */
export function tooOld(taken: Instant, startedAt: Instant): string | undefined {
  // File times have a resolution of one second.
  return toMillis(taken) + 1000 >= toMillis(startedAt)
    ? undefined
    : `该照片拍摄于 ${shortText(taken)}，早于本次检查开始（${shortText(startedAt)}），不能加入笔录。请重新拍摄；确有证明作用的旧照片，可在立案后在案件中登记为证据。`
}

export const isFilm = (name: string) => /\.(mp4|m4v|mov|3gp|webm|mkv|avi|m2?ts|ts)$/i.test(name)
