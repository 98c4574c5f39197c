<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { call } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import ActionDialog from '@/ui/ActionDialog.vue'
import CountyPicker from '@/ui/CountyPicker.vue'
import FormField from '@/ui/FormField.vue'
import NamePicker from '@/ui/NamePicker.vue'
import { halfWidth } from '@/ui/format'

/** Registers a site, or changes the one that is given. */
const props = defineProps<{ file?: Schemas['ShowSiteView'] }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [id: string] }>()

const initialModel = (site?: Schemas['ListSitesRow']) => ({
  code: site?.code ?? '', name: site?.name ?? '', kind: site?.kind ?? 'air', level: site?.level ?? 'city', division: site?.division ?? null,
  longitude: String(site?.longitude ?? ''), latitude: String(site?.latitude ?? ''), department: site?.department ?? '生态环境', lake: site?.lake ?? false,
  keeper: site?.keeper ?? '', method: site?.method ?? '', zone: site?.zone ?? undefined,
  purpose: undefined as keyof typeof words.SitePurpose | undefined, purposeFrom: undefined as string | undefined,
})
const model = ref(initialModel())
let [siteId, version] = ['', 0]
watch(open, now => { if (now) [model.value, siteId, version] = [initialModel(props.file?.site), props.file?.site.id ?? '', props.file?.version ?? 0] })

const zones = computed(() => Object.entries(words.SiteZone)
  .filter(([, { word }]) => model.value.kind === (word.endsWith('类区') ? 'noise' : 'soil')))
const canSetPurpose = computed(() => !props.file && ['air', 'water'].includes(model.value.kind) && model.value.department.includes('生态环境'))
const parseDegrees = (text: string) => Number(halfWidth(text) || NaN)
const check = (now: typeof model.value) => ({
  division: now.division ? undefined : ['请选择所在区县。'],
  longitude: Number.isFinite(parseDegrees(now.longitude)) ? undefined : ['请填写十进制度，如109.9334。'],
  latitude: Number.isFinite(parseDegrees(now.latitude)) ? undefined : ['请填写十进制度，如33.9392。'],
})

async function save() {
  const { code, kind, division, purpose, purposeFrom, ...rest } = model.value
  const purposeFields = canSetPurpose.value && purpose ? { purpose, purposeFrom } : {}
  const zone = zones.value.some(([key]) => key === rest.zone) ? rest.zone : undefined
  const editableFields = { ...rest, zone, longitude: parseDegrees(rest.longitude), latitude: parseDegrees(rest.latitude) }
  if (props.file) await call('PUT', `/api/sites/${siteId}`, { ...editableFields, version })
  else siteId = (await call('POST', '/api/sites', { ...editableFields, ...purposeFields, code, kind, division: division ?? '' })).id
}
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" :title="file ? '修改点位' : '登记点位'" :verb="file ? '保存' : '登记'" :save="save" :check="check" wide
    :next="file ? undefined : '编码、要素和所在区县登记后不能更改。'" @done="emit('done', siteId)">
    <div class="pairs">
      <FormField v-slot="{ id }" :class="{ whole: file }" field="name" label="名称" required><el-input :id="id" v-model="model.name" /></FormField>
      <template v-if="!file">
        <FormField v-slot="{ id }" field="code" label="点位编码" required><el-input :id="id" v-model="model.code" /></FormField>
        <FormField v-slot="{ id }" field="kind" label="要素" required>
          <el-select :id="id" v-model="model.kind"><el-option v-for="({ word }, key) in words.SiteKind" :key="key" :value="key" :label="word" /></el-select>
        </FormField>
        <FormField v-slot="{ id }" field="division" label="所在区县" required><CountyPicker :id="id" v-model="model.division" /></FormField>
      </template>
      <FormField v-slot="{ id }" field="longitude" label="经度" required><el-input :id="id" v-model="model.longitude" inputmode="decimal" /></FormField>
      <FormField v-slot="{ id }" field="latitude" label="纬度" required><el-input :id="id" v-model="model.latitude" inputmode="decimal" /></FormField>
      <FormField v-slot="{ id }" field="level" label="事权" required>
        <el-select :id="id" v-model="model.level"><el-option v-for="({ word }, key) in words.SiteLevel" :key="key" :value="key" :label="word" /></el-select>
      </FormField>
      <FormField v-slot="{ id }" field="keeper" label="责任单位"><NamePicker :id="id" v-model="model.keeper" picks="unit" /></FormField>
      <FormField v-slot="{ id }" field="department" label="监测部门" required><NamePicker :id="id" v-model="model.department" picks="unit" /></FormField>
      <FormField v-slot="{ id }" field="method" label="监测方法"><el-input :id="id" v-model="model.method" /></FormField>
      <FormField v-if="canSetPurpose" v-slot="{ id }" field="purpose" label="评价用途">
        <el-select :id="id" v-model="model.purpose" clearable placeholder="不选则按名称和监测方法推定">
          <el-option v-for="({ word }, key) in words.SitePurpose" :key="key" :value="key" :label="word" />
        </el-select>
      </FormField>
      <FormField v-if="canSetPurpose && model.purpose" v-slot="{ id }" field="from" label="用途起始日期">
        <el-date-picker :id="id" v-model="model.purposeFrom" value-format="YYYY-MM-DD" placeholder="不填为一直如此" />
      </FormField>
      <FormField v-if="zones.length" v-slot="{ id }" field="zone" :label="model.kind === 'noise' ? '声功能区' : '用地类型'">
        <el-select :id="id" v-model="model.zone" clearable placeholder="不选则不评价">
          <el-option v-for="[key, { word }] in zones" :key="key" :value="key" :label="word" />
        </el-select>
      </FormField>
    </div>
    <el-checkbox v-if="model.kind === 'water'" v-model="model.lake">在湖泊或者水库（总磷按湖库限值）</el-checkbox>
  </ActionDialog>
</template>

<style scoped>
.pairs { display: grid; grid-template-columns: repeat(auto-fit, minmax(260px, 1fr)); gap: var(--gap-3) var(--gap-4); }
.whole { grid-column: 1 / -1; }
</style>
