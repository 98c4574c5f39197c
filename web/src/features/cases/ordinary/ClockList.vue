<script setup lang="ts">
import { ref } from 'vue'
import { get } from '@/api/client'
import DeadlineTag from '@/ui/DeadlineTag.vue'
import ListPage from '@/ui/ListPage.vue'
import { useLoad } from '@/ui/useLoad'
import { dayText } from '@/ui/format'
import { optionsOf } from '@/ui/tone'
import { whyOf } from './case'
import ClockDays from './ClockDays.vue'
import WhatIf from './WhatIf.vue'

/** Every statutory clock that runs in the area, the nearest first. */
const limits = useLoad(() => get('/api/clocks/limits'))
const isWhatIfOpen = ref(false)
const tabs = [{ key: 'overdue', word: '已逾期' }, { key: 'near', word: '7 日内届满' }, { key: 'later', word: '以后届满' }, { key: 'open', word: '暂停或待定' }]
const sides = { agency: '本机关', party: '当事人', outside: '其他机关' }
</script>

<template>
  <ListPage name="clocks" path="/api/clocks" :states="tabs" :row-path="row => row.path" search-for="案由、文号、期限"
    :lead="({ counts, say }) => `${say('暂无逾期或 7 日内届满的期限', [counts.overdue, '项期限已逾期'], [counts.near, '项期限在 7 日内届满'])}。点击事项进入案件办理。`"
    :shows="['title', 'name', 'due', 'whose', 'start', 'onExpiry']" :looks="{ due: { minWidth: 270 } }"
    :empty="{ title: '暂无正在计算的期限', detail: '立案、送达、查封等步骤办理后，期限在此开始计算。' }">
    <template #filters="{ filter }">
      <el-select v-model="filter.side" clearable placeholder="期限主体" aria-label="期限主体" :options="optionsOf(sides)" />
      <el-select v-model="filter.key" clearable filterable placeholder="期限事项" aria-label="期限事项"
        :options="limits.data.value" :props="{ value: 'key', label: 'name' }" />
      <el-checkbox :model-value="filter.mine === 'true'" @update:model-value="(on: unknown) => { filter.mine = on ? 'true' : '' }">我经办的</el-checkbox>
    </template>
    <template #actions><el-button @click="isWhatIfOpen = true">期限试算</el-button><WhatIf v-model:open="isWhatIfOpen" /></template>
    <template #above="{ filter }">
      <ClockDays :side="filter.side" :limit="filter.key" :mine="filter.mine === 'true'" :chosen="filter.from"
        @choose="day => { filter.from = day; filter.to = day }" />
    </template>
    <template #cell-due="{ row }">
      {{ row.clock.dueOn ? dayText(row.clock.dueOn) : row.clock.notBefore ? `不早于 ${dayText(row.clock.notBefore)}` : '' }}
      <DeadlineTag :due="row.clock.dueAt ?? row.clock.dueOn ?? row.clock.notBefore" :provisional="row.clock.provisional" :paused="row.paused"
        :why="whyOf(row.clock)" />
    </template>
  </ListPage>
</template>
