<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { call, get } from '@/api/client'
import { words } from '@/api/words'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import MomentPicker from '@/ui/MomentPicker.vue'
import SeriesChart from '@/ui/SeriesChart.vue'
import { useLoad } from '@/ui/useLoad'
import { isoText, toMillis } from '@/ui/format'
import { HOUR, pointsOf } from './curves'

/** Site, factor and hours of a tracing; the hours can be drawn over the site's curve. */
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [id: string] }>()

const blankForm = () => ({ siteId: '', factor: '', from: null as string | null, until: null as string | null, speed: null as number | null })
const model = ref(blankForm())
const sites = useLoad(() => get('/api/tracings/sites'), false)
const site = computed(() => sites.data.value?.find(one => one.id === model.value.siteId))
const factor = computed(() => site.value?.factors.find(one => one.code === model.value.factor))
const curve = useLoad(async () => (site.value && factor.value ? get(`/api/tracings/sites/${site.value.id}/${factor.value.code}`) : []), false)
watch(open, now => { if (now) { model.value = blankForm(); void sites.reload() } })
watch(site, () => { if (!factor.value) model.value.factor = '' })
watch([site, factor], () => void curve.reload())

const series = computed(() => [{ key: 'site', name: factor.value?.name ?? '', unit: factor.value?.unit, points: pointsOf(curve.data.value ?? []) }])
const chosenBands = computed(() => (model.value.from && model.value.until
  ? [{ kind: 'mark' as const, label: '溯源时段', from: toMillis(model.value.from), to: toMillis(model.value.until) }]
  : []))
function onRangeDrawn(from: number, to: number) {
  model.value.from = isoText(Math.ceil(from / HOUR) * HOUR)
  model.value.until = isoText((Math.floor(to / HOUR) + 1) * HOUR)
}

const requiredMessages = { siteId: '请选择站点。', factor: '请选择因子。', from: '请选择开始时间。', until: '请选择结束时间。' }
const check = (now: typeof model.value) =>
  Object.fromEntries(Object.entries(requiredMessages).filter(([key]) => !now[key as keyof typeof requiredMessages]).map(([key, fault]) => [key, [fault]]))
let createdId = ''
async function save() {
  createdId = (await call('POST', '/api/tracings', { ...model.value, from: model.value.from!, until: model.value.until! })).id
}
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" title="发起溯源" verb="溯源" wide :save="save" :check="check" @done="emit('done', createdId)">
    <div class="pair">
      <FormField v-slot="{ id }" field="siteId" label="站点" required>
        <el-select :id="id" v-model="model.siteId" filterable placeholder="请选择" no-data-text="辖区内暂无空气站或河流断面">
          <el-option v-for="one in sites.data.value" :key="one.id" :value="one.id" :label="`${one.name}（${words.SiteKind[one.kind].word}）`" />
        </el-select>
      </FormField>
      <FormField v-slot="{ id }" field="factor" label="因子" required>
        <el-select :id="id" v-model="model.factor" placeholder="请选择" no-data-text="请先选择站点" :options="site?.factors" :props="{ value: 'code', label: 'name' }" />
      </FormField>
    </div>
    <div v-if="factor && curve.data.value?.length">
      <p class="hint">在曲线上按住拖动，选择浓度升高的时段；更早的时段请在下方填写。</p>
      <SeriesChart :series="series" :bands="chosenBands" :height="198" selectable @select="onRangeDrawn" />
    </div>
    <p v-else-if="factor && !curve.loading.value" class="hint">该因子最近无小时值；更早的时段可在下方填写。</p>
    <div class="pair">
      <FormField v-slot="{ id }" field="from" label="开始" required><MomentPicker :id="id" v-model="model.from" /></FormField>
      <FormField v-slot="{ id }" field="until" label="结束" required><MomentPicker :id="id" v-model="model.until" /></FormField>
    </div>
    <FormField v-if="site?.kind === 'water'" v-slot="{ id }" field="speed" label="流速（米/秒）" hint="如不清楚，可不填">
      <el-input-number :id="id" v-model="model.speed" :controls="false" />
    </FormField>
  </ActionDialog>
</template>

<style scoped>
.pair { display: grid; grid-template-columns: repeat(auto-fit, minmax(220px, 1fr)); gap: var(--gap-4); }
</style>
