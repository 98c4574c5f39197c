<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { call } from '@/api/client'
import { useLoad } from '@/ui/useLoad'
import CodeLink from '@/ui/CodeLink.vue'
import DateTimeText from '@/ui/DateTimeText.vue'
import StateTag from '@/ui/StateTag.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { meanText, outcomes } from './verdict'

/** Judges a past day again with the rules in force on that day or on another chosen day. Nothing is saved. */
const props = defineProps<{ outletId: string, outletName: string, day: string }>()
const open = defineModel<boolean>('open', { required: true })
const rulesDay = ref<string | null>(null)
const { data: answer, problem, loading: busy, reload: rejudge } = useLoad(
  () => call('POST', '/api/verdicts/rejudge', { outletId: props.outletId, day: props.day, rulesOf: rulesDay.value || null }), false)
const onlyDiffering = ref(false)
const lines = computed(() => (answer.value?.lines ?? []).filter(line => !onlyDiffering.value || line.storedWord !== line.reasonWord))
watch(open, now => { if (now) void rejudge() })
</script>

<template>
  <el-drawer v-model="open" :title="`重新判定 ${day}`" size="min(1000px, 96vw)" append-to-body>
    <p class="hint">{{ outletName }}。仅计算、不写入：默认用数据当日施行的规则，结果应与存储的判定逐字节一致。</p>
    <div class="in-row-wide gap-around">
      <el-date-picker v-model="rulesDay" type="date" value-format="YYYY-MM-DD" placeholder="改用某日施行的规则" aria-label="改用某日施行的规则" />
      <el-button type="primary" :loading="busy" @click="rejudge">计算</el-button>
      <el-checkbox v-model="onlyDiffering" label="仅看与存储不一致的结果" />
    </div>
    <p v-if="problem" class="fault" role="alert">{{ problem.title }}（<CodeLink :code="problem.code" />）</p>
    <template v-else-if="answer">
      <p class="sum box-caution gap-below" :class="{ good: answer.same }" role="status">{{ answer.sentence }}</p>
      <el-table :data="lines" size="small" max-height="62vh" empty-text="暂无不同的结果">
        <TableColumn v-slot="{ row }" :of="lines" label="时段" width="130">
          <DateTimeText :value="row.startAt" :form="row.period === 'day' ? 'date' : 'short'" />
        </TableColumn>
        <TableColumn v-slot="{ row }" :of="lines" label="均值" width="86">{{ meanText(row) }}</TableColumn>
        <TableColumn v-slot="{ row }" :of="lines" label="因子" width="120">{{ row.factorName }}</TableColumn>
        <TableColumn v-slot="{ row }" :of="lines" label="现在" width="120"><StateTag :word="row.reasonWord" :tone="outcomes[row.outcome].tone" /></TableColumn>
        <TableColumn v-slot="{ row }" :of="lines" label="存储" width="120">{{ row.storedWord ?? '未存储' }}</TableColumn>
        <TableColumn v-slot="{ row }" :of="lines" label="说明" min-width="260" show-overflow-tooltip>{{ row.sentence }}</TableColumn>
      </el-table>
      <p class="code">规则库校验值 {{ answer.book }}</p>
    </template>
  </el-drawer>
</template>

<style scoped>
.sum.good { border-left-color: var(--in-time); background: #eef7f1; }
.code { margin-top: var(--gap-3); word-break: break-all; }
</style>
