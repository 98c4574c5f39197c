<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import { useDivisions } from '@/frame/divisions'
import PageTitle from '@/frame/PageTitle.vue'
import DayRange from '@/ui/DayRange.vue'
import LoadState from '@/ui/LoadState.vue'
import EmptyState from '@/ui/EmptyState.vue'
import { useLive } from '@/ui/useLive'
import { useFollowingLoad } from '@/ui/useLoad'
import { useAsked } from '../sites/useAsked'
import PlaceCard from './PlaceCard.vue'

const divisions = useDivisions()
const { asked } = useAsked()
const [from, to, resultFilter] = [asked('from'), asked('to'), asked('show')]
const load = useFollowingLoad(() => get('/api/site-differences', { from: from.value, to: to.value, division: divisions.scope.division }))
useLive('sites', () => void load.reload(), 5000)
const filterLines = (differs: boolean) => load.data.value?.lines.filter(line => line.differs === differs) ?? []
const lines = computed(() => filterLines(resultFilter.value !== 'agreeing'))
</script>

<template>
  <div class="card">
    <header class="in-row-wide">
      <PageTitle />
      <el-radio-group :model-value="resultFilter ?? 'differing'" aria-label="比对结果" @change="one => { resultFilter = String(one) }">
        <el-radio-button value="differing">不一致 {{ filterLines(true).length }}</el-radio-button>
        <el-radio-button value="agreeing">一致 {{ filterLines(false).length }}</el-radio-button>
      </el-radio-group>
      <DayRange :from="from ?? load.data.value?.from" :to="to ?? load.data.value?.to" @update:from="day => { from = day }" @update:to="day => { to = day }" />
    </header>
    <LoadState :load="load">
      <template #default="{ data }">
        <p class="hint how gap-around">
          对不同部门位于同一地点的点位，比较该时段有效值的平均值。同一地点的距离标准和允许差异见<RouterLink :to="`/rules/${data.rule.digest}`">{{ data.rule.title }}</RouterLink>。
          不一致的项目在<RouterLink to="/data-releases">统一发布</RouterLink>中说明。
        </p>
        <PlaceCard v-for="line in lines" :key="line.place.key" :line="line" />
        <EmptyState v-if="!data.lines.length" kind="empty" title="该时段无可比对的数据" detail="登记水利、气象、自然资源等部门的点位并导入数据后，邻近的同类点位自动比对。" />
        <EmptyState v-else-if="!lines.length" kind="empty" :title="resultFilter === 'agreeing' ? '暂无一致的项目' : '各部门的数据均在允许差异范围内'" />
      </template>
    </LoadState>
  </div>
</template>

<style scoped>
.how a { text-decoration: underline; }
</style>
