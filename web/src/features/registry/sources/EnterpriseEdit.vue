<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { call, get } from '@/api/client'
import type { Answer } from '@/api/served'
import { useDivisions } from '@/frame/divisions'
import type { Licence } from '@/recognition/papers/businessLicence'
import ReadLicence from '@/recognition/ReadLicence.vue'
import DivisionSelect from '@/ui/DivisionSelect.vue'
import FormField from '@/ui/FormField.vue'
import RequestFields from '@/ui/RequestFields.vue'
import FormPage from '@/ui/FormPage.vue'
import { maxLengthOf } from '@/ui/limits'
import { showSuccess } from '@/ui/feedback'
import { plainText } from '@/ui/format'
import { fieldsIn } from '@/ui/formOptions'
import { optionsOf } from '@/ui/tone'
import { entryTable, type EntryTable } from '../file/entries'
import { datumWord, enterpriseStates, savedText, type EnterpriseForm, type Source } from './source'
import { loadIndustries, useChoices } from './useChoices'

const props = defineProps<{ source?: Source }>()
const emit = defineEmits<{ saved: [id: string], cancel: [] }>()
const divisions = useDivisions()
const { industries } = useChoices()
void loadIndustries()
const table = shallowRef<EntryTable>()
void entryTable().then(found => { table.value = found })

const existing = props.source
const model = ref<EnterpriseForm>({
  name: existing?.name ?? '', creditCode: existing?.creditCode ?? '', noCreditCode: existing ? existing.creditCode == null && !existing.creditCodeUnknown
    : false,
  permitNo: existing?.permitNo ?? '', division: existing?.division ?? divisions.chosen, industry: existing?.industry ?? '', address: existing?.address ?? '',
  legalRepresentative: existing?.legalRepresentative ?? '', contactName: existing?.contactName ?? '', contactPhone: existing ? null : '',
  longitude: existing?.longitude ?? null, latitude: existing?.latitude ?? null, datum: 'cgcs2000', coordinateConfirmed: false,
  tags: [...(existing?.tags ?? [])], state: existing?.state ?? 'operating', note: existing?.note ?? '', version: existing?.version ?? 0,
  kind: existing?.kind ?? 'industry', legalName: existing?.legalName ?? '',
})
const kind = computed(() => table.value?.sources.find(one => one.code === model.value.kind))
/** A plot or a river reach is not a firm: it has no credit code, permit or industry. */
const isFirm = computed(() => kind.value?.hasIndustry !== false)
/** A permit number begins with the credit code. */
const showsPermit = computed(() => kind.value?.hasCreditCode !== false || model.value.creditCode || model.value.permitNo)

/** Registered firms whose names differ from the typed one at most in the legal form. */
const similarFirms = shallowRef<Answer<'/api/sources/alike'>>([])
async function findSimilarFirms() {
  const { name, division } = model.value
  const found = name.trim() ? await get('/api/sources/alike', { name, division: division || undefined }).catch(() => []) : []
  similarFirms.value = found.filter(one => one.id !== props.source?.id)
}

const declaredFields = computed(() => fieldsIn({
  path: '/api/sources',
  overrides: {
    name: isFirm.value ? {} : { label: '名称' }, contactName: isFirm.value ? { label: '环保联系人' } : {},
    legalName: isFirm.value || model.value.legalName ? { hint: '上方名称为厂区名称时填写；文书以该单位为当事人。' } : null,
    legalRepresentative: isFirm.value || model.value.legalRepresentative ? {} : null,
    contactPhone: existing ? { hint: `现为 ${existing.contactPhone || '未登记'}；如不修改请留空。`, onChange: () => { model.value.contactPhone ||= null } } : {},
  },
}))
const pickFields = (...keys: string[]) => declaredFields.value.filter(field => keys.includes(field.key))

/** A registered plant keeps its own name and address, which may differ from those of its company. */
function takeLicence({ name, creditCode, representative, address }: Licence) {
  const form = model.value
  if (name && form.name && form.name !== name) form.legalName = name
  form.name ||= name ?? ''
  form.address ||= address ?? ''
  if (creditCode) [form.creditCode, form.noCreditCode] = [creditCode, false]
  form.legalRepresentative = representative ?? form.legalRepresentative
  return findSimilarFirms()
}

async function save() {
  const saved = props.source
    ? await call('PUT', `/api/sources/${props.source.id}`, model.value)
    : await call('POST', '/api/sources', model.value)
  const samePlace = existing && (['longitude', 'latitude', 'division'] as const).every(key => existing[key] === model.value[key])
    && model.value.datum === 'cgcs2000'
  showSuccess(savedText({ ...saved, notes: saved.notes.filter(note => !samePlace || note.field !== 'longitude') }, '已保存'))
  emit('saved', saved.id)
}
</script>

<template>
  <FormPage v-model="model" :name="source ? `source.${source.id}` : 'source.new'" :save="save" :verb="source ? '保存' : '登记'"
    :next="source || kind?.hasOutlets === false ? undefined : '登记后可继续新增排放口和监测设备。'" @cancel="emit('cancel')">
    <FormField v-slot="{ id }" field="kind" label="污染源种类">
      <el-select :id="id" v-model="model.kind" :options="table?.sources" :props="{ value: 'code', label: 'name' }" />
    </FormField>
    <ReadLicence v-if="isFirm" :take="takeLicence" />
    <RequestFields v-model="model" :fields="pickFields('name', 'legalName')">
      <template #name="{ id }">
        <el-input :id="id" v-model="model.name" :maxlength="maxLengthOf('/api/sources', 'name')" @change="findSimilarFirms" />
        <p v-if="similarFirms.length" class="alike" role="status">已登记：<template v-for="(one, at) in similarFirms" :key="one.id">
          <RouterLink :to="`/sources/${one.id}`">{{ plainText(one.name) }}</RouterLink>（{{ one.divisionName }}）{{ at + 1 < similarFirms.length ? '、' : '' }}
        </template>。同一家企业请勿重复登记。</p>
      </template>
    </RequestFields>
    <FormField v-if="isFirm || model.creditCode" v-slot="{ id }" field="creditCode" label="统一社会信用代码"
      :required="!model.noCreditCode && kind?.hasCreditCode !== false && !source?.creditCodeUnknown"
      hint="18 位，按 GB 32100 校验。同一单位的多个厂区各建一份档案，代码相同。">
      <el-input :id="id" v-model="model.creditCode" :disabled="model.noCreditCode" maxlength="30" />
      <el-checkbox v-if="kind?.hasCreditCode !== false" v-model="model.noCreditCode" @change="model.creditCode = ''">该单位无统一社会信用代码</el-checkbox>
    </FormField>
    <FormField v-if="showsPermit" v-slot="{ id }" field="permitNo" label="排污许可证编号" hint="22 位：18 位代码、3 位数字、1 位字母。">
      <el-input :id="id" v-model="model.permitNo" maxlength="30" />
    </FormField>
    <FormField v-slot="{ id }" field="division" label="所在区划" required hint="填写到县（市、区）或乡镇。">
      <DivisionSelect :id="id" v-model="model.division" />
    </FormField>
    <FormField v-if="isFirm || model.industry" v-slot="{ id }" field="industry" label="行业" :required="isFirm && existing?.industry !== ''"
      hint="GB/T 4754-2017 的 4 位小类，可输入名称查找。">
      <el-tree-select :id="id" v-model="model.industry" :data="industries" filterable :render-after-expand="false" placeholder="请选择" />
    </FormField>
    <RequestFields v-model="model" :fields="pickFields('address', 'legalRepresentative', 'contactName', 'contactPhone')" />
    <FormField field="longitude" label="坐标" hint="十进制度。GCJ-02、BD-09 将换算为 CGCS2000 保存。">
      <div class="place">
        <el-input-number v-model="model.longitude" :precision="6" :controls="false" placeholder="经度" aria-label="经度" />
        <el-input-number v-model="model.latitude" :precision="6" :controls="false" placeholder="纬度" aria-label="纬度" />
        <el-select v-model="model.datum" aria-label="坐标系"><el-option v-for="(word, key) in datumWord" :key="key" :value="key" :label="word" /></el-select>
      </div>
      <el-checkbox v-model="model.coordinateConfirmed">坐标已核实（在区划边界之外时需要）</el-checkbox>
    </FormField>
    <FormField v-slot="{ id }" field="tags" label="标签" hint="可输入新标签后回车。">
      <el-select :id="id" v-model="model.tags" multiple filterable allow-create default-first-option placeholder="如重点排污单位"
        :options="optionsOf(['重点排污单位', '排污许可重点管理', '正面清单'])" />
    </FormField>
    <FormField v-if="isFirm || source" field="state" label="生产状态"
      hint="停产、关闭自保存当天起生效：未上传的数据不计入应传，断线不再督办；仍上传正常数据的日期除外。如此前已停产，请企业为该时段补做停运标记。档案中在办的督办单和线索不会自动结束，请办结或撤销。">
      <el-radio-group aria-label="生产状态" v-model="model.state" :options="optionsOf(enterpriseStates)" />
    </FormField>
    <RequestFields v-model="model" :fields="pickFields('note')" />
  </FormPage>
</template>

<style scoped>
.place { display: flex; flex-wrap: wrap; gap: var(--gap-2); }
.place .el-select { width: 210px; }
.alike { margin: 4px 0 0; color: var(--near-text); }
</style>
