<script setup lang="ts">
import type { Schemas } from '@/api/served'
import { plainText } from '@/ui/format'

/** Shows a submitted scoring. */
const props = defineProps<{ scoring: Schemas['FileScoring'], sheet: Schemas['ReadScoreSheetView'] }>()
const markOf = (name: string) => props.scoring.marks.find(mark => mark.item === name)
const textOf = (ordinal: number) => props.sheet.defects.find(one => one.ordinal === ordinal)?.text
</script>

<template>
  <div class="scoring">
    <p v-for="one in scoring.defects" :key="one.ordinal"><b class="fault">重大问题第{{ one.ordinal }}项</b> {{ textOf(one.ordinal) }}：{{ plainText(one.reason) }}</p>
    <p v-for="one in scoring.dismissed" :key="one.ordinal"><b>规则提示的第{{ one.ordinal }}项不成立</b> {{ plainText(one.reason) }}</p>
    <table v-if="scoring.marks.length" class="ruled">
      <thead><tr><th scope="col">评查项目</th><th scope="col">标准分</th><th scope="col">不涉及</th><th scope="col">得分</th><th scope="col">说明</th></tr></thead>
      <tbody>
        <tr v-for="{ item, present } in sheet.items.filter(one => one.present || one.item.absent !== 'skip')" :key="item.name">
          <th scope="row">{{ item.name }}</th>
          <td>{{ item.worth }}</td>
          <td>{{ markOf(item.name)?.waived ?? 0 }}</td>
          <td>{{ markOf(item.name)?.points ?? (present && !item.bonus ? '未评' : 0) }}</td>
          <td>{{ plainText(markOf(item.name)?.note || (present ? '无' : '案卷中缺失')) }}</td>
        </tr>
      </tbody>
    </table>
    <p v-for="one in sheet.deductions.filter(each => scoring.deductions.includes(each.ordinal))" :key="`less ${one.ordinal}`">
      <b>扣 {{ one.worth }} 分</b> {{ one.group }}：{{ one.text }}
    </p>
  </div>
</template>

<style scoped>
.scoring { display: grid; gap: var(--gap-2); font-size: 13px; overflow-wrap: anywhere; }
</style>
