<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
import { dateText } from '@/ui/format'
import { faults, faultTabs } from './meter'
</script>

<template>
  <ListPage name="violations" path="/api/meters/violations" :states="faultTabs" search-for="企业、联动关系"
    :row-path="row => `/meters/plants/${row.enterpriseId}?day=${dateText(row.fromAt)}`"
    :shows="['enterpriseName', 'fault', 'fromAt', 'minutes', 'goingOn', 'kwh', 'clue', 'linkageName']" :looks="{ fault: { words: faults } }"
    :empty="{ title: '未发现治污设施未同步运行', detail: '生产设施运行而治理设施停机或待机连续达到规则的分钟数时在此列出，并按规则转为线索。' }" />
</template>
