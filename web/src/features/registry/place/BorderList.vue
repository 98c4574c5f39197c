<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { call } from '@/api/client'
import type { Schemas } from '@/api/served'
import RegionMap from '@/ui/RegionMap.vue'
import { perform, confirmAction } from '@/ui/feedback'
import StateTag from '@/ui/StateTag.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { dayText, plainText } from '@/ui/format'
import ZoneForm from './ZoneForm.vue'

/** Lists the counties and zones of the installation, each with the origin of its border, beside a map of them. */
type Part = Schemas['ShowHomePart']
const props = defineProps<{ setting: Schemas['ShowHomeSetting'] }>()
const emit = defineEmits<{ saved: [], load: [from: 'file' | 'tianditu'] }>()
const parts = computed(() => props.setting.parts ?? [])
const missingCount = computed(() => parts.value.filter(one => !one.bordered).length)
const importedParts = computed(() => parts.value.filter(one => one.origin !== null && one.own))
const edition = computed(() => parts.value.map(one => `${one.name}${one.loadedAt}`).join())

const zone = shallowRef<Part>()
const isZoneFormOpen = ref(false)
function openZoneForm(one?: Part) { [zone.value, isZoneFormOpen.value] = [one, true] }

async function removeBorders(targets: Part[]) {
  const what = targets.length > 1 ? `导入的 ${targets.length} 个边界` : `${targets[0]!.name}的边界`
  if (!await confirmAction(`删除${what}？已登记的污染源和投诉不受影响，此后可重新导入。`, '删除')) return
  await perform(() => call('POST', '/api/place/borders/remove', { divisions: targets.map(one => one.code) }), '已删除边界')
  emit('saved')
}

async function removeZone(one: Part) {
  if (!await confirmAction(`删除${one.name}及其边界？删除后无法再选择，历史记录仍显示其名称。`, '删除')) return
  await perform(() => call('DELETE', `/api/place/zones/${one.code}`), '已删除开发区')
  emit('saved')
}
</script>

<template>
  <section class="card">
    <header>
      <h2 class="grow">{{ missingCount ? `${missingCount} 个区域暂无边界` : '边界均已载入' }}</h2>
      <el-button :type="missingCount ? 'primary' : 'default'" @click="emit('load', 'file')">导入边界文件</el-button>
      <el-button @click="emit('load', 'tianditu')">从天地图载入</el-button>
      <el-button @click="openZoneForm()">添加开发区</el-button>
      <el-button v-if="importedParts.length > 1" @click="removeBorders(importedParts)">删除全部导入的边界</el-button>
    </header>
    <p class="hint">边界用于绘制地图、按坐标确定所在区县，不作为管辖的法定依据。无边界时不影响办案，地图按点位显示。再次导入将替换原有边界。</p>
    <p v-if="setting.sourcesMisplaced" class="caution gap-above" role="status">
      {{ setting.sourcesMisplaced }} 家污染源仅登记到市，或坐标位于其他区县。如边界无误，请监控中心在开通向导中点击“核对区划”。
    </p>
    <div class="both">
      <el-table :data="parts" max-height="480" row-key="code">
        <TableColumn v-slot="{ row }" :of="parts" label="区域" min-width="150">
          {{ plainText(row.name) }} <span class="hint">{{ row.code }}{{ row.zoneVersion === null ? '' : ' · 自行添加' }}</span>
        </TableColumn>
        <TableColumn v-slot="{ row }" :of="parts" label="边界" min-width="190">
          <StateTag :word="row.bordered ? '已载入' : '没有'" :tone="row.bordered ? 'good' : 'near'" />
          <span v-if="row.origin && row.loadedAt" class="hint origin">{{ plainText(row.origin) }}，{{ dayText(row.loadedAt) }}</span>
          <span v-else-if="row.bordered" class="hint origin">系统内置，或由下级区域合成</span>
        </TableColumn>
        <TableColumn v-slot="{ row }" :of="parts" label="操作" width="240">
          <el-button v-if="row.own && row.origin !== null" link type="primary" @click="removeBorders([row])">删除边界</el-button>
          <template v-if="row.own && row.zoneVersion !== null">
            <el-button link type="primary" @click="openZoneForm(row)">改名</el-button>
            <el-button link type="primary" @click="removeZone(row)">删除开发区</el-button>
          </template>
          <el-button v-else-if="row.own && row.origin === null" link type="primary" @click="emit('load', 'file')">导入</el-button>
        </TableColumn>
      </el-table>
      <RegionMap :region="setting.division ?? ''" :edition="edition" label="已载入的边界" class="map" />
    </div>
    <ZoneForm v-if="isZoneFormOpen" v-model:open="isZoneFormOpen" :home="setting.division ?? ''" :zone="zone" @saved="emit('saved')" />
  </section>
</template>

<style scoped>
header { display: flex; flex-wrap: wrap; align-items: center; margin-bottom: var(--gap-2); }
.both { display: grid; grid-template-columns: minmax(0, 6fr) minmax(0, 5fr); gap: var(--gap-4); align-items: start; margin-top: var(--gap-3); }
.map { height: 480px; }
.origin { display: block; font-size: 12px; }
@media (max-width: 1000px) { .both { grid-template-columns: minmax(0, 1fr); } }
</style>
