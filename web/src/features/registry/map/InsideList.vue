<script setup lang="ts">
import { computed, watch } from 'vue'
import { downloadList, get } from '@/api/client'
import type { QueryOf } from '@/api/served'
import LoadState from '@/ui/LoadState.vue'
import { perform } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import SpotList from './SpotList.vue'

/** Lists the sources within the circle or the area, the nearest first. */
const props = defineProps<{ query: QueryOf<'/api/sources/within'> }>()
const selected = defineModel<string>('selected', { required: true })
const load = useLoad(() => get('/api/sources/within', { ...props.query, size: 200 }))
watch(() => JSON.stringify(props.query), () => void load.reload())

const distanceText = (metres: number) => (metres < 1000 ? `${metres} 米` : `${(metres / 1000).toFixed(1)} 公里`)
const spots = computed(() => (load.data.value?.items ?? []).map(row => {
  const place = row.metres === 0 ? '圆心' : `${row.direction} ${distanceText(row.metres)}`
  return { ...row, where: [place, row.divisionName, row.upwindHours && (row.upwindHours > 1 ? `上风向 ${row.upwindHours} 小时` : '上风向'),
    row.upstream && `沿${row.upstream.water || '河'} ${distanceText(row.upstream.metres)}，${row.upstream.outlet}`].filter(Boolean).join(' · ') }
}))
const columns = ['name', 'distance', 'direction', 'condition', 'divisionName', 'industryName', 'address', 'longitude', 'latitude']
const exportList = (format: string) => perform(() => downloadList('/api/sources/within', {
  ...props.query, format,
  columns: [...columns, ...props.query.wind ? ['upwindHours'] : [], ...props.query.river ? ['river', 'upstreamOutlet', 'upstream'] : []].join(','),
}))
</script>

<template>
  <LoadState :load="load" :rows="6">
    <template #default="{ data }">
      <div class="head">
        <b>范围内 {{ data.total }} 家</b>
        <el-dropdown v-if="data.total" trigger="click" @command="exportList">
          <el-button size="small">导出</el-button>
          <template #dropdown>
            <el-dropdown-menu>
              <el-dropdown-item command="xlsx">Excel 表（{{ data.total }} 行）</el-dropdown-item>
              <el-dropdown-item command="csv">纯文本表格（{{ data.total }} 行）</el-dropdown-item>
            </el-dropdown-menu>
          </template>
        </el-dropdown>
      </div>
      <p v-if="spots.length" class="hint">方向和距离自中心点起算。</p>
      <SpotList v-if="spots.length" v-model:selected="selected" :spots="spots" />
      <p v-if="data.total > spots.length" class="hint">仅列出最近的 {{ spots.length }} 家，导出文件包含全部企业。</p>
      <p v-if="data.total === 0" class="hint">范围内无符合条件且已登记坐标的污染源。可扩大范围或减少条件。</p>
    </template>
  </LoadState>
</template>

<style scoped>
.head { display: flex; justify-content: space-between; align-items: center; }
</style>
