<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { post, put } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import ActionDialog from '@/ui/ActionDialog.vue'
import { blank, fieldsIn, ownField, toSend, validateFields, type FormValues } from '@/ui/formOptions'
import RequestFields from '@/ui/RequestFields.vue'

/** Registers a site, or changes the one that is given. */
const props = defineProps<{ file?: Schemas['ShowSiteView'] }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [id: string] }>()

const path = '/api/sites'
const model = ref<FormValues>({})
let [siteId, version] = ['', 0]
watch(open, now => {
  if (!now) return
  model.value = blank(fieldsIn({ path }), { kind: 'air', level: 'city', department: '生态环境', ...props.file?.site })
  ;[siteId, version] = [props.file?.site.id ?? '', props.file?.version ?? 0]
})

const fields = computed(() => {
  const { kind, department, purpose } = model.value
  const zones = Object.entries(words.SiteZone).filter(([, { word }]) => kind === (word.endsWith('类区') ? 'noise' : 'soil'))
  const canSetPurpose = !props.file && (kind === 'air' || kind === 'water') && String(department).includes('生态环境')
  return fieldsIn({
    path,
    order: ['name', 'code', 'kind', 'division', 'longitude', 'latitude', 'level', 'keeper', 'department', 'method', 'purpose', 'from', 'zone'],
    // The server names this day `from` in its refusals.
    adds: canSetPurpose && purpose ? [ownField('from', '用途起始日期', 'day', { required: false, hint: '如不填，表示始终如此。' })] : [],
    overrides: {
      ...props.file ? { code: null, kind: null, division: null } : { kind: { onChange: (filled: FormValues) => { filled.zone = null } } },
      purpose: canSetPurpose ? {} : null,
      zone: zones.length ? { ...kind === 'soil' && { label: '用地类型' }, choices: Object.fromEntries(zones.map(([key, { word }]) => [key, word])) } : null,
      lake: kind === 'water' ? { kind: 'tick' } : null,
    },
  })
})

async function save() {
  const { from, ...body } = toSend(fields.value, model.value)
  if (props.file) await put(`${path}/${siteId}`, { ...body, version })
  else siteId = (await post(path, { ...body, purposeFrom: from }) as Schemas['RegisterSiteRegistered']).id
}
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" :title="file ? '修改点位' : '登记点位'" :verb="file ? '保存' : '登记'" :save="save" wide
    :check="now => validateFields(fields, now)" :next="file ? undefined : '编码、要素和所在区县登记后不能更改。'" @done="emit('done', siteId)">
    <div class="pairs" :class="{ changing: file }"><RequestFields v-model="model" :fields="fields" /></div>
  </ActionDialog>
</template>

<style scoped>
.pairs { display: grid; grid-template-columns: repeat(auto-fit, minmax(260px, 1fr)); gap: var(--gap-3) var(--gap-4); }
.pairs :deep(.el-input-number), .pairs :deep(.el-date-editor) { width: 100%; } .pairs :deep(.el-input-number input) { text-align: left; }
.changing :deep([data-field='name']) { grid-column: 1 / -1; }
</style>
