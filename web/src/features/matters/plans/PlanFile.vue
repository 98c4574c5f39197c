<script setup lang="ts">
import { useRoute } from 'vue-router'
import { get } from '@/api/client'
import { words } from '@/api/words'
import LifePage from '@/ui/LifePage.vue'
import { useLoad } from '@/ui/useLoad'
import { fullText } from '@/ui/words'
import QuarterCells from './QuarterCells.vue'

/** Planned and made visits, by county, industry, matter and quarter. */
const id = String(useRoute().params.id)
const progress = useLoad(() => get(`/api/year-plans/${id}/progress`))
const byMatter = useLoad(() => get(`/api/year-plans/${id}/matters`))
const byIndustry = useLoad(() => get(`/api/year-plans/${id}/industries`))
const quarters = ['一季度', '二季度', '三季度', '四季度']
</script>

<template>
  <LifePage :path="`/api/year-plans/${id}`" topic="year-plans" :title="it => `${it.year} 年现场检查计划`" :state="it => words.PlanState[it.state]"
    :facts="it => [
      ['编制', `${it.madeByName}，${fullText(it.madeAt)}`],
      ['计划检查', `${it.lines.flatMap(line => line.quarters).reduce((all, one) => all + one, 0)} 家次`],
    ]">
    <template #default="{ thing }">
      <table>
        <thead><tr><th>区县</th><th>在产企业</th><th v-for="quarter in quarters" :key="quarter">{{ quarter }}</th></tr></thead>
        <tbody><tr v-for="line in thing.lines" :key="line.division">
          <td>{{ line.name }}</td><td>{{ line.enterprises }}</td>
          <QuarterCells :planned="line.quarters" :done="progress.data.value?.find(one => one.division === line.division)?.done" />
        </tr></tbody>
      </table>
      <table v-if="thing.industries.length">
        <thead><tr><th>行业</th><th>涉及</th><th v-for="quarter in quarters" :key="quarter">{{ quarter }}</th></tr></thead>
        <tbody><tr v-for="line in thing.industries" :key="line.code">
          <td>{{ line.name }}</td><td>{{ line.sources }}</td>
          <QuarterCells :planned="line.quarters" :done="byIndustry.data.value?.find(one => one.code === line.code)?.done" />
        </tr></tbody>
      </table>
      <table v-if="thing.matters.length">
        <thead><tr><th>事项和责任主体</th><th>涉及</th><th v-for="quarter in quarters" :key="quarter">{{ quarter }}</th></tr></thead>
        <tbody><tr v-for="line in thing.matters" :key="line.code">
          <td>{{ line.name }}<p class="hint">{{ line.body }}</p></td><td>{{ line.sources }}</td>
          <QuarterCells :planned="line.quarters" :done="byMatter.data.value?.find(one => one.code === line.code)?.done" />
        </tr></tbody>
      </table>
      <p class="hint">每格是已派检查和计划检查的家数；由线索和回头看引起的检查不在计划内。一次检查可以完成几个事项。</p>
    </template>
  </LifePage>
</template>

<style scoped>
table { width: 100%; margin-top: var(--gap-4); border-collapse: collapse; } th { color: var(--ink-2); font-weight: 400; text-align: left; }
th, table :deep(td) { padding: 7px 16px 7px 0; border-bottom: 1px solid var(--line); white-space: nowrap; }
</style>
