import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { numberText, plainText } from '@/ui/format'

export const headOf = ({ title, unit }: Schemas['CanvassColumn']) => plainText(unit ? `${title}（${unit}）` : title)

export const countText = (value: number | null | undefined) => (value == null ? '无数据' : numberText(value))

/** Loads the part of the merged table that the caller may see, and reloads it when a reply changes. */
export function useTable(canvassId: string) {
  const load = useLoad(() => get(`/api/canvasses/${canvassId}/table`))
  useLive('canvass-replies', () => void load.reload())
  return load
}
