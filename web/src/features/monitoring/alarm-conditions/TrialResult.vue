<script setup lang="ts">
import DateTimeText from '@/ui/DateTimeText.vue'
import StateTag from '@/ui/StateTag.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { plainText } from '@/ui/format'
import { levelWord, stepKinds, type Trial } from './condition'

/** The result of a trial: the times at which the condition would have raised an alarm. */
defineProps<{ trial: Trial }>()
</script>

<template>
  <div class="in-column-close gap-above">
    <p>
      <DateTimeText :value="trial.from" /> 至 <DateTimeText :value="trial.until" />：范围内 {{ trial.outlets }} 个排放口，{{ trial.withData }}
      个有这些数据；<b>{{ trial.raised }} 个将触发，共 {{ trial.times }} 次</b>（含升级和重复）。
    </p>
    <el-table :data="trial.steps" size="small" max-height="360" empty-text="该时段的数据不会触发">
      <TableColumn v-slot="{ row }" :of="trial.steps" label="时间" width="140"><DateTimeText :value="row.at" /></TableColumn>
      <TableColumn v-slot="{ row }" :of="trial.steps" label="变化" width="84"><StateTag v-bind="stepKinds[row.kind]" /></TableColumn>
      <TableColumn v-slot="{ row }" :of="trial.steps" label="级别" width="84"><StateTag v-bind="levelWord(row)" /></TableColumn>
      <TableColumn v-slot="{ row }" :of="trial.steps" label="企业、排放口" min-width="220">{{ plainText(row.enterpriseName) }} {{ row.outletName }}</TableColumn>
      <TableColumn v-slot="{ row }" :of="trial.steps" label="说明" min-width="320">{{ plainText(row.say) }}</TableColumn>
    </el-table>
  </div>
</template>
