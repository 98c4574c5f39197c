<script setup lang="ts">
import DayRange from '@/ui/DayRange.vue'
import ListPage from '@/ui/ListPage.vue'
import { plainText, shortText } from '@/ui/format'
import AlarmPictures from './AlarmPictures.vue'
</script>

<template>
  <ListPage name="duty-alarms" path="/api/duty/alarms" opens-at="open" search-for="企业、报警、处置记录" :initial="{ from: '', to: '' }" :row-title="row => row.title"
    :shows="['title', 'times', 'colour', 'enterpriseName', 'at', 'acknowledgedAt', 'acknowledgedBy', 'note']"
    :empty="{ title: '暂无报警', detail: '超标、断线、数据缺失和督办逾期将在此记录。' }">
    <template #filters="{ filter }"><DayRange v-model:from="filter.from" v-model:to="filter.to" /></template>
    <template #drawer="{ row }">
      <p v-for="line in row.sentence.split('\n')" :key="line">{{ plainText(line) }}</p>
      <p class="hint">{{ plainText(row.enterpriseName) }} · {{ shortText(row.at) }}</p>
      <AlarmPictures :key="row.id" :alarm="row.id" />
      <p v-if="row.acknowledgedAt">{{ plainText(row.acknowledgedBy ?? '') }} 于 {{ shortText(row.acknowledgedAt) }} 处置：{{ plainText(row.note ?? '') }}</p>
      <p><RouterLink :to="row.path">查看详情 ›</RouterLink></p>
    </template>
  </ListPage>
</template>
