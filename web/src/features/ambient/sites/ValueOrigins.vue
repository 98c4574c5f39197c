<script setup lang="ts">
import { shallowRef, watch } from 'vue'
import { get } from '@/api/client'
import { words } from '@/api/words'
import type { InspectedPacket } from '@/features/monitoring/packets/packet'
import PacketAnatomy from '@/features/monitoring/packets/PacketAnatomy.vue'
import { useSession } from '@/frame/session'
import LoadState from '@/ui/LoadState.vue'
import { perform } from '@/ui/feedback'
import StateTag from '@/ui/StateTag.vue'
import { useLoad } from '@/ui/useLoad'
import { numberText, plainText, shortText } from '@/ui/format'
import type { Course } from './course'

/** All submissions and reviews of one period's values, the latest first. */
const props = defineProps<{ id: string, course: Course, at?: string }>()
const emit = defineEmits<{ close: [], review: [at: string] }>()
const session = useSession()
const load = useLoad(async () => (await get(`/api/sites/${props.id}/values/origins`, { period: props.course.period, at: props.at! })).reverse(), false)
const packet = shallowRef<InspectedPacket>()
watch(() => props.at, at => {
  load.data.value = packet.value = undefined
  if (at) void load.reload()
})
const factorOf = (code: string) => props.course.factors.find(one => one.code === code)
async function inspect(id: string) { packet.value = await perform(() => get(`/api/packets/${id}`)) }
</script>

<template>
  <el-drawer :model-value="Boolean(at)" :title="at ? `${shortText(at)} 的数据来源` : ''" size="min(760px, 96vw)" append-to-body @close="emit('close')">
    <LoadState v-if="at" :load="load">
      <template #default="{ data }">
        <section v-for="(entry, index) in data" :key="index">
          <p>
            <b>{{ words.ValueWay[entry.way].word }}</b> {{ plainText(entry.by) }} <span class="hint">{{ shortText(entry.at) }}</span>
            <button v-if="entry.way === 'logger'" type="button" class="as-link" @click="inspect(entry.note)">原始报文</button>
            <span v-else>{{ plainText(entry.note) }}</span>
          </p>
          <dl>
            <div v-for="(cell, code) in entry.values" :key="code">
              <dt>{{ factorOf(String(code))?.name ?? code }}</dt>
              <dd>
                <template v-if="cell.number !== null">{{ numberText(cell.number, 8) }} {{ factorOf(String(code))?.unit }}</template>
                <StateTag v-if="cell.flaw" v-bind="words.ValueFlaw[cell.flaw]" />
                <StateTag v-else-if="entry.way === 'review'" word="恢复有效" tone="good" />
                <span v-if="cell.sent" class="hint">报送为 {{ plainText(cell.sent) }}</span>
              </dd>
            </div>
          </dl>
        </section>
        <el-button v-if="session.may('reviewData')" @click="emit('review', at)">审核该时段</el-button>
        <template v-if="packet"><PacketAnatomy v-for="(report, index) in packet.reports" :key="index" :report="report" :text="packet.text" /></template>
      </template>
    </LoadState>
  </el-drawer>
</template>

<style scoped>
section { margin-bottom: var(--gap-4); padding-left: var(--gap-3); border-left: 3px solid var(--line); }
section:first-of-type { border-left-color: var(--accent); }
p, dl > div, dd { display: flex; flex-wrap: wrap; gap: var(--gap-2); align-items: baseline; }
dl { margin: var(--gap-1) 0 0; font-size: var(--text-table); }
dt { width: 9em; }
.el-button { margin-bottom: var(--gap-4); }
</style>
