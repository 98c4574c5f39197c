import { useSession } from '@/frame/session'

/** Chooses the hint of a list that both the bureau and firms read. */
export const byReader = (forBureau: string, forFirm: string) => (useSession().isFirm ? forFirm : forBureau)
