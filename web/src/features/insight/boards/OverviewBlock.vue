<script setup lang="ts">
import { watch, type Component } from 'vue'
import { get } from '@/api/client'
import AreasPanel from '@/features/platform/overview/AreasPanel.vue'
import MonthPanel from '@/features/platform/overview/MonthPanel.vue'
import NearLimits from '@/features/platform/overview/NearLimits.vue'
import StagesPanel from '@/features/platform/overview/StagesPanel.vue'
import TodayPanel from '@/features/platform/overview/TodayPanel.vue'
import TodoBlock from '@/features/platform/workbench/TodoBlock.vue'
import { useDivisions } from '@/frame/divisions'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'

/** A block of the overview on a board. Every block except 今日与平日对比 loads its own data. */
const props = defineProps<{ block: string }>()
const panels: Record<string, Component> = { first: TodoBlock, near: NearLimits, month: MonthPanel, stages: StagesPanel, areas: AreasPanel }
const divisions = useDivisions()
const isToday = props.block === 'today'
const today = useLoad(() => get('/api/overview/today', divisions.scope), isToday)
if (isToday) {
  watch(() => divisions.scope, () => today.reload())
  useLive(['verdicts', 'orders'], () => void today.reload(), 5_000)
}
</script>

<template>
  <TodayPanel v-if="isToday" :load="today" />
  <component :is="panels[block]" v-else />
</template>
