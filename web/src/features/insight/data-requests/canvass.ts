import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { numberText, plainText } from '@/ui/format'

export const headOf = ({ title, unit }: Schemas['CanvassColumn']) => plainText(unit ? `${title}（${unit}）` : title)

export const countText = (value: number | null | undefined) => (value == null ? '无数据' : numberText(value))

/** The merged table as far as the caller may see it, kept up with the replies. */
export function useTable(canvassId: string) {
  const load = useLoad(() => get(`/api/canvasses/${canvassId}/table`))
  useLive('canvass-replies', () => void load.reload())
  return load
}
