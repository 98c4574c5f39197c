<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { call, get } from '@/api/client'
import type { EntityDetails, Schemas, StoredFile } from '@/api/served'
import { words } from '@/api/words'
import ActionDialog from '@/ui/ActionDialog.vue'
import { base64Of } from '@/ui/base64'
import FileChoice from '@/ui/FileChoice.vue'
import FileUpload from '@/ui/FileUpload.vue'
import FormField from '@/ui/FormField.vue'
import { perform } from '@/ui/feedback'
import { dateText } from '@/ui/format'

/** Registers a seal, or edits the seal passed in. */
const props = defineProps<{ seal?: EntityDetails<Schemas['ReadOfficialSealsRow']>, issued?: boolean }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [id: string] }>()

const agencies = shallowRef<Schemas['RegisterOfficialSealChoice'][]>([])
const keys = shallowRef<Schemas['SigningKeyView'][]>([])
const isLoaded = ref(false)
const model = ref(initialForm())
const agency = computed(() => agencies.value.find(one => one.id === model.value.agencyId))
const roles = [
  { field: 'keeperIds', label: '保管人', hint: '其中任何一人均可盖章，建议选择两人互为替补。检查通知书事先保密，请将派发任务的执法负责人选在内。' },
  { field: 'approverIds', label: '用印审批人', hint: '其中任何一人批准即可；其本人签发的文书无需再次批准。不得兼任保管人。' },
] as const
const formats = [
  { field: 'keyId', label: 'OFD 签名密钥', hint: '请选择国密 SM2 密钥；如导入印章，须为申领印章时所用的密钥。' },
  { field: 'pdfKeyId', label: 'PDF 签名密钥', hint: '请选择 RSA 密钥。如仅为试用，两处可选同一把试用密钥。' },
] as const
const selfMade = computed(() => model.value.picture === 'keep' ? !props.issued : model.value.picture !== 'import')
const sealFile = shallowRef<File>()
watch(() => model.value.picture, () => { sealFile.value = undefined })

function onlyKey(sm2: boolean) {
  const usableKeys = keys.value.length === 1 ? keys.value : keys.value.filter(key => (key.algorithm === 'sm2') === sm2)
  return usableKeys.length === 1 ? usableKeys[0]!.id : ''
}

function initialForm() {
  const it = props.seal?.thing
  const sealAgency = it ? agencies.value.find(one => one.division === it.division) : agencies.value[0]
  // People who have left the agency are dropped from the form.
  const servingIds = (people: readonly { id: string }[] = []) => people.map(one => one.id).filter(id => sealAgency?.people.some(one => one.id === id))
  return {
    agencyId: sealAgency?.id ?? '', name: props.issued ? '' : it?.name ?? '', keyId: it?.keyId ?? onlyKey(true), pdfKeyId: it?.pdfKeyId ?? it?.keyId
      ?? onlyKey(false),
    keeperIds: servingIds(it?.keepers), approverIds: servingIds(it?.approvers), registration: it?.registration ?? '',
    picture: it ? 'keep' : 'import', millimetres: it && !props.issued ? it.millimetres : 42, files: [] as StoredFile[], lowerLine: '',
  }
}

watch(open, async now => {
  isLoaded.value = false
  if (!now) return
  const options = await perform(() => Promise.all([get('/api/official-seals/choices'), get('/api/signing-keys')]))
  if (!options) { open.value = false; return }
  agencies.value = options[0]
  keys.value = options[1].filter(key => !key.retired || key.id === props.seal?.thing.keyId || key.id === props.seal?.thing.pdfKeyId)
  model.value = initialForm()
  sealFile.value = undefined
  isLoaded.value = true
})

const usualName = computed(() => `${props.seal?.thing.agencyName ?? agency.value?.name ?? ''}${model.value.lowerLine || '印章'}`)
const keyText = ({ name, algorithm, certificate }: Schemas['SigningKeyView']) =>
  `${name}（${words.KeyAlgorithm[algorithm].word}，${certificate ? `${certificate.trial ? '试用' : ''}证书 ${dateText(certificate.notAfter)} 到期` : '未导入证书'}）`

function check(): Record<string, string[]> {
  if (model.value.picture === 'import' && !sealFile.value) return { issuedFile: ['请选择印章文件'] }
  if (sealFile.value && sealFile.value.size > 1024 * 1024) return { issuedFile: ['文件超过 1 MB，疑似不是印章文件，请重新选择'] }
  return model.value.picture === 'upload' && !model.value.files.length ? { pictureFileId: ['请上传印章图样'] } : {}
}

let savedId = ''
async function save() {
  const { agencyId, picture, files, ...rest } = model.value
  const seal = {
    ...rest, name: rest.name.trim() || usualName.value, draw: picture === 'draw',
    pictureFileId: picture === 'upload' || picture === 'import' ? files[0]?.id : null, issuedFile: sealFile.value ? await base64Of(sealFile.value) : null,
  }
  if (props.seal) await call('POST', `/api/official-seals/${props.seal.thing.id}/change`, { version: props.seal.version, seal })
  savedId = props.seal?.thing.id ?? (await call('POST', '/api/official-seals', { agencyId, seal })).id
}
</script>

<template>
  <ActionDialog v-model="model" :open="open && isLoaded" :title="seal ? '修改印章' : '登记印章'" verb="保存" :save="save" :check="check"
    :next="seal ? '已盖章的文书不变。' : '保存后试盖样张，再启用。'" @update:open="open = $event" @done="emit('done', savedId)">
    <FormField v-if="!seal" v-slot="{ id }" field="agencyId" label="所属机关" required hint="请选择文书落款上的机关。">
      <el-select :id="id" v-model="model.agencyId" no-data-text="请先在开通向导中登记机关" :options="agencies" :props="{ value: 'id', label: 'name' }" />
    </FormField>
    <FormField v-for="format in formats" :key="format.field" v-slot="{ id }" v-bind="format" required>
      <el-select v-if="keys.length" :id="id" v-model="model[format.field]">
        <el-option v-for="key in keys" :key="key.id" :value="key.id" :label="keyText(key)" />
      </el-select>
      <RouterLink v-else :id="id" to="/signing-keys" @click="open = false">暂无密钥，去添加 ›</RouterLink>
    </FormField>
    <FormField v-for="role in roles" :key="role.field" v-slot="{ id }" v-bind="role" required>
      <el-select :id="id" v-model="model[role.field]" multiple filterable placeholder="选择人员"
        :options="agency?.people" :props="{ value: 'id', label: 'name' }" />
    </FormField>
    <FormField v-slot="{ id }" field="picture" label="印章来源" required :hint="selfMade ? '用图片制作的印章，在盖章的文件和核验结果中标为“自制印章”。' : undefined">
      <el-radio-group :id="id" v-model="model.picture" aria-label="印章来源">
        <el-radio v-if="seal" value="keep">不更换</el-radio>
        <el-radio value="import">导入制发的印章</el-radio>
        <el-radio value="upload">上传图片</el-radio>
        <el-radio value="draw">由系统绘制</el-radio>
      </el-radio-group>
    </FormField>
    <FormField v-if="model.picture === 'import'" v-slot="{ id }" field="issuedFile" label="印章文件" required
      hint="省、市电子印章系统制发的文件，一般为 .esl。名称、图样和大小均从中读取。">
      <FileChoice :id="id" accept="" @chosen="sealFile = $event" />
    </FormField>
    <FormField v-if="model.picture === 'upload' || model.picture === 'import'" v-slot="{ id }" field="pictureFileId" label="印章图样" :required="selfMade"
      :hint="selfMade ? undefined : '一般无需上传，保存时如有提示再上传。'">
      <FileUpload :id="id" v-model="model.files" :multiple="false" />
    </FormField>
    <FormField v-if="model.picture === 'draw'" v-slot="{ id }" field="lowerLine" label="下排文字">
      <el-input :id="id" v-model="model.lowerLine" maxlength="12" placeholder="例如：行政执法专用章" />
    </FormField>
    <FormField v-if="selfMade" v-slot="{ id }" field="millimetres" label="直径（毫米）" required>
      <el-input-number :id="id" v-model="model.millimetres" :min="30" :max="50" :precision="0" :value-on-clear="42" />
    </FormField>
    <FormField v-if="selfMade" v-slot="{ id }" field="name" label="印章名称">
      <el-input :id="id" v-model="model.name" maxlength="60" :placeholder="usualName" />
    </FormField>
    <FormField v-slot="{ id }" field="registration" label="备案情况">
      <el-input :id="id" v-model="model.registration" maxlength="200" placeholder="备案单位和印章编码" />
    </FormField>
  </ActionDialog>
</template>
