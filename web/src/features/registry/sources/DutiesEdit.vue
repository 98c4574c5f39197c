<script setup lang="ts">
import { computed, ref } from 'vue'
import { call } from '@/api/client'
import FormPage from '@/ui/FormPage.vue'
import { showSuccess } from '@/ui/feedback'
import { today } from '@/ui/format'
import { optionsOf } from '@/ui/tone'
import StandardChange from './StandardChange.vue'
import { basisWord, periodWord, savedText, unitsWord, type DutiesForm, type Outlet } from './source'
import { loadRules, useChoices } from './useChoices'

const props = defineProps<{ outlet: Outlet, permit?: string | null }>()
const emit = defineEmits<{ saved: [], cancel: [] }>()
const { factors, standards } = useChoices()
void loadRules()

const model = ref<DutiesForm>({
  factors: props.outlet.factors.map(one => ({ code: one.code, unit: one.unit, decimals: one.decimals, yearlyTonnes: one.yearlyTonnes ?? null })),
  standards: props.outlet.standards.map(one => ({ ...one })),
  limits: props.outlet.limits.map(one => ({ ...one })),
  version: props.outlet.version,
})
const factorOptions = computed(() => factors.value.filter(one => one.medium === props.outlet.medium || one.medium == null)
  .map(one => ({ value: one.code, label: `${one.name} ${one.code}` })))
const categories = (no: string) => standards.value.find(one => one.standardNo === no)?.categories.filter(one => one.medium === props.outlet.medium) ?? []
const nameOf = (code: string) => factors.value.find(one => one.code === code)?.name ?? code
const mediumStandards = computed(() => standards.value.filter(one => one.categories.some(category => category.medium === props.outlet.medium)))

function fillFactor(at: number) {
  const factor = model.value.factors[at]!
  const known = factors.value.find(one => one.code === factor.code)
  if (known) Object.assign(factor, { unit: known.unit, decimals: known.decimals })
}
const addFactor = () => model.value.factors.push({ code: '', unit: '', decimals: 2, yearlyTonnes: null })
const addStandard = () => model.value.standards.push({ standardNo: '', category: '', units: 'new', from: props.outlet.builtOn ?? today(), until: null })
const addLimit = () =>
  model.value.limits.push({
    code: '', period: props.outlet.medium === 'air' ? 'hour' : 'day', lower: null, upper: null, unit: '', basis: 'permit',
    reference: props.permit ?? '', from: today(), until: null,
  })
function fillLimitUnit(at: number) {
  const limit = model.value.limits[at]!
  limit.unit = model.value.factors.find(one => one.code === limit.code)?.unit ?? ''
}
/** The server reports errors by cell, such as limits[0].unit. This collects them by row. */
const faultsOf = (errors: Readonly<Record<string, readonly string[]>>, row: string) =>
  Object.entries(errors)
    .filter(([field]) => field.startsWith(row))
    .flatMap(([, faults]) => faults)

async function save() {
  const saved = await call('PUT', `/api/outlets/${props.outlet.id}/duties`, model.value)
  showSuccess(savedText(saved, '已保存因子、标准与限值'))
}
</script>

<template>
  <FormPage v-slot="{ errors }" v-model="model" :name="`duties.${outlet.id}`" :save="save" class="wide" next="自起始日期起按新的标准和限值判定，尚未判定的小时值随即补判。"
    @saved="emit('saved')" @cancel="emit('cancel')">
    <section>
      <h3 class="gap-below">因子</h3>
      <div v-for="(factor, at) in model.factors" :key="at" class="row">
        <el-select-v2 v-model="factor.code" :options="factorOptions" filterable allow-create placeholder="因子" aria-label="因子" class="factor"
          @change="fillFactor(at)" />
        <el-input v-model="factor.unit" placeholder="单位" aria-label="单位" class="unit" />
        <el-input-number v-model="factor.decimals" :min="0" :max="6" controls-position="right" aria-label="小数位数" class="small" />
        <el-input-number v-model="factor.yearlyTonnes" :controls="false" placeholder="许可年排放量（吨/年）" aria-label="许可年排放量（吨/年）" class="tonnes" />
        <button type="button" class="as-link" @click="model.factors.splice(at, 1)">移除</button>
        <p v-for="fault in faultsOf(errors, `factors[${at}]`)" :key="fault" class="fault">{{ fault }}</p>
      </div>
      <el-button size="small" @click="addFactor">增加因子</el-button>
    </section>
    <section>
      <h3 class="gap-below">执行标准</h3>
      <div v-for="(standard, at) in model.standards" :key="at" class="row">
        <el-select v-model="standard.standardNo" filterable placeholder="标准" aria-label="标准" class="factor" @change="standard.category = ''">
          <el-option v-for="one in mediumStandards" :key="one.standardNo" :value="one.standardNo"
            :label="`${one.standardNo} ${one.title}${one.replaced ? '（已被代替）' : ''}`" />
        </el-select>
        <el-select v-model="standard.category" placeholder="类别" aria-label="类别" class="factor"
          :options="categories(standard.standardNo)" :props="{ value: 'name', label: 'name' }" />
        <el-select v-model="standard.units" aria-label="新建或现有" class="small" :options="optionsOf(unitsWord)" />
        <el-date-picker v-model="standard.from" value-format="YYYY-MM-DD" placeholder="起始日期" class="day" />
        <el-date-picker v-model="standard.until" value-format="YYYY-MM-DD" placeholder="长期" class="day" />
        <button type="button" class="as-link" @click="model.standards.splice(at, 1)">移除</button>
        <StandardChange :standard-no="standard.standardNo" />
        <p v-for="fault in faultsOf(errors, `standards[${at}]`)" :key="fault" class="fault">{{ fault }}</p>
      </div>
      <el-button size="small" @click="addStandard">增加标准</el-button>
    </section>
    <section>
      <h3 class="gap-below">许可限值与地方限值</h3>
      <div v-for="(limit, at) in model.limits" :key="at" class="row">
        <el-select v-model="limit.code" filterable placeholder="因子" aria-label="因子" class="factor" @change="fillLimitUnit(at)">
          <el-option v-for="one in model.factors" :key="one.code" :value="one.code" :label="`${nameOf(one.code)} ${one.code}`" />
        </el-select>
        <el-select v-model="limit.period" aria-label="均值" class="period" :options="optionsOf(periodWord)" />
        <el-input-number v-model="limit.lower" :controls="false" placeholder="下限" aria-label="下限" class="small" />
        <el-input-number v-model="limit.upper" :controls="false" placeholder="限值" aria-label="限值" class="small" />
        <el-input v-model="limit.unit" placeholder="单位" aria-label="单位" class="unit" />
        <el-select v-model="limit.basis" aria-label="依据类别" class="period" :options="optionsOf(basisWord)" />
        <el-input v-model="limit.reference" placeholder="许可证编号或文件号" aria-label="依据" class="reference" />
        <el-date-picker v-model="limit.from" value-format="YYYY-MM-DD" placeholder="起始日期" class="day" />
        <el-date-picker v-model="limit.until" value-format="YYYY-MM-DD" placeholder="长期" class="day" />
        <button type="button" class="as-link" @click="model.limits.splice(at, 1)">移除</button>
        <p v-for="fault in faultsOf(errors, `limits[${at}]`)" :key="fault" class="fault">{{ fault }}</p>
      </div>
      <el-button size="small" @click="addLimit">增加限值</el-button>
      <p class="hint">标准或限值改动后，系统重新判定所涉日期的数据。换证或提标时，请为原记录填写截止日期，再增加一行。</p>
    </section>
  </FormPage>
</template>

<style scoped>
.wide { max-width: none; }
.row { display: flex; flex-wrap: wrap; gap: var(--gap-2); align-items: center; padding: 4px 0; border-bottom: 1px dashed var(--line); margin-bottom: 4px; }
.factor { width: 250px; } .unit { width: 90px; } .small { width: 92px; } .tonnes { width: 180px; } .period { width: 118px; } .reference { width: 220px; }
.row :deep(.day) { width: 132px; }
.fault { flex-basis: 100%; color: var(--overdue-text); font-size: 13px; }
</style>
