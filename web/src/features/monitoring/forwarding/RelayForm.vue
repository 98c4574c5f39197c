<script setup lang="ts">
import { watch } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import RequestForm from '@/ui/RequestForm.vue'
import { useLoad } from '@/ui/useLoad'
import type { FieldOverrides, FormValues } from '@/ui/formOptions'

/** Sets up forwarding to a platform, or edits the platform given in `file`. */
defineProps<{ file?: { thing: Schemas['ReadRelaysRow'], version: number } }>()
const open = defineModel<boolean>('open', { required: true })
const { data: options, reload } = useLoad(() => get('/api/relays'), false)
watch(open, now => { if (now) void reload() })

const newRelay = { answerSeconds: 10, resends: 3, commands: ['2011', '2051', '2061', '2031'] }
const toValues = ({ choice: { commands, area, only, except }, ...relay }: Schemas['ReadRelaysRow']) =>
  ({ ...relay, commands: commands.map(String), area: area.endsWith('00') ? null : area, only: only.join('\n'), except: except.join('\n') })
const splitMns = (text: unknown) => (text as string | undefined)?.split(/[\s,，、;；]+/).filter(Boolean)
const readLists = ({ commands, only, except }: FormValues) =>
  ({ commands: (commands as string[]).map(Number), only: splitMns(only), except: splitMns(except) })
const half = { half: true }
const fitFields = (): FieldOverrides => ({
  address: { ...half, hint: `允许的网段：${options.value?.networks.join('、') || '无'}` }, port: half,
  commands: { choices: Object.fromEntries((options.value?.uploads ?? []).map(one => [one.command, `${one.name} ${one.command}`])) },
  area: { ...half, kind: 'county' }, perMonitor: half, answerSeconds: half, resends: half,
  only: { ...half, kind: 'long', most: 100_000 }, except: { ...half, kind: 'long', most: 100_000 },
})
</script>

<template>
  <RequestForm v-model:open="open" :path="file ? `/api/relays/${file.thing.id}/change` : '/api/relays'" :title="file ? '修改转发' : '新增上级平台'"
    :verb="file ? '保存' : '开始转发'" :next="file ? '对尚未发出的报文同样适用' : '自此后收到的报文起转发；此前的报文可补发'" wide :overrides="fitFields"
    :order="['name', 'address', 'port', 'commands', 'area', 'perMonitor']" :initial="file ? toValues(file.thing) : newRelay" :more="readLists"
    :extra-body="file && { version: file.version }" />
</template>
