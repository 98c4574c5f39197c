<script setup lang="ts">
import { RouterLink } from 'vue-router'
import { get } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import { perform } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { numberText, shortText } from '@/ui/format'
import { ref } from 'vue'
import PacketAnatomy from '../packets/PacketAnatomy.vue'
import type { InspectedPacket } from '../packets/packet'

/** One hour of an outlet: each factor, why something is missing, and the packets. */
const props = defineProps<{ outlet: string, at: string }>()
const load = useLoad(() => get('/api/transmission/hour', { outletId: props.outlet, at: props.at }))
const day = props.at.slice(0, 10)
const counts = useLoad(() => get('/api/transmission/counts', { outletId: props.outlet, day }))
const packet = ref<InspectedPacket>()

async function openPacket(id: string) {
  packet.value = (await perform(() => get(`/api/packets/${id}`))) ?? undefined
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <div class="in-column">
        <p><b>{{ shortText(data.from) }}</b> 起一小时</p>
        <p v-if="data.cause" class="box-refused fault" role="status">缺失原因：{{ data.cause }}</p>
        <table class="ruled">
          <thead><tr><th>因子</th><th>状态</th><th class="number">数值</th><th>到达时间</th></tr></thead>
          <tbody>
            <tr v-for="cell in data.cells" :key="cell.factor">
              <td>{{ cell.factorName }}</td>
              <td>{{ cell.state === 'invalid' ? `无效：${cell.text}` : cell.text }}<small v-if="cell.revision" class="hint"> 已更正{{ cell.revision }}次</small></td>
              <td class="number">{{ cell.value === null || cell.value === undefined ? '无' : `${numberText(cell.value)} ${cell.unit ?? ''}` }}</td>
              <td>
                <button v-if="cell.receivedAt && cell.packetId" type="button" class="as-link" @click="openPacket(cell.packetId)">
                  {{ shortText(cell.receivedAt) }}
                </button>
                <span v-else class="hint">未到达</span>
              </td>
            </tr>
          </tbody>
        </table>
        <p v-if="data.monitorId"><RouterLink :to="`/links/${data.monitorId}`">{{ data.monitorName }}：链路、补数和最近报文</RouterLink></p>
            <template v-if="packet"><PacketAnatomy v-for="(report, index) in packet.reports" :key="index" :report="report" :text="packet.text" /></template>
        <h3>当日统计记录</h3>
        <LoadState :load="counts" :rows="2">
          <template #default="{ data: lines }">
            <p v-if="!lines.length" class="hint">当日尚未日结。</p>
            <ul v-else class="bulleted">
              <li v-for="line in lines" :key="line.countedAt">
                {{ shortText(line.countedAt) }} {{ line.why }}：应传 {{ line.due }}，实传 {{ line.received }}，有效
                {{ line.valid }}<span class="hint">{{ line.supersededAt ? `（${shortText(line.supersededAt)} 被后一次统计代替）` : '（现行）' }}</span>
              </li>
            </ul>
          </template>
        </LoadState>
      </div>
    </template>
  </LoadState>
</template>
