<script setup lang="ts">
import { ref, watch } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import RequestForm from '@/ui/RequestForm.vue'
import { useLoad } from '@/ui/useLoad'
import ClockTable from '../ordinary/ClockTable.vue'
import TrackParts from '../ordinary/TrackParts.vue'
import EnclosureLink from './EnclosureLink.vue'
import ReplyList from './ReplyList.vue'

/** The parts that both sides of a transfer see: the correspondence, the materials and the deadlines. The bureau also sees its case and papers. */
const props = defineProps<{
  path: `/api/${'crime-transfers' | 'detention-transfers' | 'referrals'}/${string}`
  track: { id: string, caseId: string, caseNumber: string, version: number, deliveredAt: string | null, replies: readonly Schemas['TransferReply'][] }
}>()
const emit = defineEmits<{ done: [] }>()
const session = useSession()
const addedMaterial = ref<string>()
const open = ref(false)
function addMaterial(material: string) {
  addedMaterial.value = material
  open.value = true
}
// All three kinds of transfer return the same response shape.
const load = useLoad(() => get(`${props.path as `/api/referrals/${string}`}/parts`))
watch(() => props.track.version, () => void load.reload())
</script>

<template>
  <ReplyList :path="path" :replies="track.replies" />
  <template v-if="load.data.value">
    <h3>{{ track.deliveredAt ? '已移送的材料' : '应移送的材料' }} <small class="hint">{{ load.data.value.source }}</small></h3>
    <table class="materials ruled">
      <tbody>
        <tr v-for="line in load.data.value.materials" :key="line.material">
          <th scope="row">{{ words.TransferMaterial[line.material].word }}</th>
          <td>
            <b v-if="line.missing" class="missing fault">缺：{{ line.need === 'always' ? '须补充' : '须补充，或说明缺失原因' }}</b>
            <el-button v-if="line.missing && !track.deliveredAt && session.may('investigateCases')" size="small" text @click="addMaterial(line.material)">
              补充该项
            </el-button>
            <p v-for="(item, at) in line.items" :key="at"><EnclosureLink :path="path" :item="item" /></p>
          </td>
        </tr>
      </tbody>
    </table>
    <template v-if="!session.may('readCases') && load.data.value.clocks.length"><h3>期限</h3><ClockTable :clocks="load.data.value.clocks" /></template>
  </template>
  <RequestForm v-if="addedMaterial" :key="addedMaterial" v-model:open="open" :path="`${path}/enclose`" title="补充材料" verb="补充材料"
    :initial="{ material: addedMaterial }"
    :extra-body="{ version: track.version }" @done="emit('done')" />
  <TrackParts v-if="session.may('readCases')" :track="track" @done="emit('done')" />
</template>

<style scoped>
h3 { margin: var(--gap-4) 0 var(--gap-2); } small { font-weight: 400; }
p { white-space: pre-line; overflow-wrap: anywhere; }
th { width: 190px; color: var(--ink-2); font-weight: 600; }
</style>
