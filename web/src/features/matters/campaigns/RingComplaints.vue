<script setup lang="ts">
import { computed, ref } from 'vue'
import { words } from '@/api/words'
import StateTag from '@/ui/StateTag.vue'
import { hoursText, plainText, shortText, toMillis } from '@/ui/format'
import type { Board } from './board'

/** The complaints within all rings or the chosen ring, and how soon officers arrived. */
const props = defineProps<{ board: Board, site?: string }>()
const open = ref(false)
const rows = computed(() => (props.board.complaints ?? []).filter(one => !props.site || one.siteId === props.site).map(one => ({
  ...one,
  near: props.board.sites.find(each => each.id === one.siteId)?.name ?? '',
  hours: one.arrivedAt ? (toMillis(one.arrivedAt) - toMillis(one.registeredAt)) / 3_600_000 : null,
})))
const waitingCount = computed(() => rows.value.filter(one => one.hours === null && ['registered', 'verified', 'inspecting'].includes(one.state)).length)
const slowestHours = computed(() => Math.max(...rows.value.map(one => one.hours ?? -1)))
</script>

<template>
  <button v-if="rows.length" type="button" class="as-link" @click="open = true">
    圈内投诉 <b>{{ rows.length }}</b><span v-if="waitingCount" class="bad fault">，{{ waitingCount }} 件未到场</span>
    <template v-else-if="slowestHours >= 0">，最慢 {{ hoursText(slowestHours) }}到场</template>
  </button>
  <span v-else>圈内投诉 <b>0</b></span>
  <el-dialog v-model="open" :title="`圈内投诉（${rows.length} 件）`" width="min(900px, 94vw)" append-to-body>
    <p class="hint">行动期间已登记为线索的投诉。不含既未选定企业又无位置的投诉。</p>
    <table class="ruled">
      <thead><tr><th>对象</th><th>考点</th><th>登记时间</th><th>登记至到场用时</th><th>状态</th></tr></thead>
      <tbody><tr v-for="one in rows" :key="one.clueId">
        <td><RouterLink :to="`/clues/${one.clueId}`" @click="open = false">{{ plainText(one.target) }}</RouterLink><p class="hint">{{ one.number }}</p></td>
        <td>{{ plainText(one.near) }}</td><td>{{ shortText(one.registeredAt) }}</td>
        <td>{{ one.hours === null ? '无到场记录' : one.hours < 0 ? '登记前已到场' : hoursText(one.hours) }}</td>
        <td><StateTag v-bind="words.ClueState[one.state]" /></td>
      </tr></tbody>
    </table>
  </el-dialog>
</template>
