<script setup lang="ts">
import { computed } from 'vue'
import { call, download, get } from '@/api/client'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import { useBusy } from '@/ui/feedback'
import StateTag from '@/ui/StateTag.vue'
import { plainText } from '@/ui/format'
import { optionsOf } from '@/ui/tone'
import FontUpload from './FontUpload.vue'
import SettingRow from './SettingRow.vue'
import { useSetting } from './useSetting'

const { load, open, form, edit } = useSetting('fonts', () => get('/api/settings/fonts'), view => ({
  faces: Object.fromEntries(view.faces.map(face => [face.name, face.chosen && view.families.includes(face.chosen) ? face.chosen : undefined])),
  remove: [] as string[],
}))
const fonts = computed(() => load.data.value)
const standIns = computed(() => fonts.value?.faces.filter(face => !face.alike) ?? [])
const { busy: isDownloading, run } = useBusy()

// A server's free fonts have English names; these patterns give their Chinese style.
const kinds: [RegExp, string][] = [[/Fang/i, '仿宋'], [/Kai/i, '楷体'], [/Sans|Hei/i, '黑体'], [/Serif|Song|Sun|Ming/i, '宋体']]
function describeFont(family: string | null) {
  if (!family || /[一-龥]/.test(family)) return plainText(family ?? '')
  return `服务器上的另一种${kinds.find(([name]) => name.test(family))?.[1] ?? '字体'}`
}

// An upload is a separate change of the setting, so the form adopts the new version.
async function onUploaded() {
  await load.reload()
  form.value!.version = fonts.value!.state.version
}

function save() {
  const faces = Object.fromEntries(Object.entries(form.value!.faces).flatMap(([face, family]) => (family ? [[face, family]] : [])))
  return call('PUT', '/api/settings/fonts', { ...form.value!, faces })
}

async function downloadSample() {
  await run(() => download('/api/settings/fonts/sample'))
}
</script>

<template>
  <SettingRow name="fonts" title="文书字体" purpose="生成 PDF 文书时使用。仿宋和小标宋需要上传本单位已获授权的字体文件。" verb="设置字体" :load="load" @edit="edit">
    <template #default="{ view }">
      <p v-if="view.fault"><StateTag word="无法生成 PDF" tone="near" /> {{ view.fault }}</p>
      <template v-else-if="standIns.length">
        <p><StateTag word="有代替字体" tone="near" /></p>
        <p v-for="face in standIns" :key="face.name">{{ face.use }}应为{{ face.name }}，现用{{ describeFont(face.printed) }}</p>
      </template>
      <p v-else><StateTag word="字体齐全" tone="good" /></p>
      <p v-if="view.converter" class="hint">PDF 转换程序：{{ view.converter }}</p>
    </template>
    <template #more="{ view }"><el-button v-if="!view.fault" :loading="isDownloading" @click="downloadSample">下载样张</el-button></template>
  </SettingRow>
  <ActionDialog v-if="form && fonts" v-model="form" v-model:open="open" title="文书字体" verb="保存" next="已生成的 PDF 不变。" :save="save" @done="load.reload">
    <p v-if="fonts.fault">{{ fonts.fault }}</p>
    <FontUpload :done="onUploaded" />
    <el-checkbox-group v-if="fonts.files.length" v-model="form.remove" aria-label="已上传的字体">
      <p v-for="file in fonts.files" :key="file.id" class="file">
        {{ plainText(file.family) }}（{{ plainText(file.name) }}）<el-checkbox :value="file.id">移除</el-checkbox>
      </p>
    </el-checkbox-group>
    <FormField v-for="face in fonts.faces" :key="face.name" v-slot="{ id }" :field="face.name" :label="`${face.use}（${face.name}）`">
      <el-select :id="id" v-model="form.faces[face.name]" clearable filterable
        :placeholder="face.chosen ? '自动选用' : `自动选用：${describeFont(face.printed) || '暂无中文字体'}`" :options="optionsOf(fonts.families)" />
    </FormField>
  </ActionDialog>
</template>

<style scoped>
.file { display: flex; justify-content: space-between; align-items: center; font-size: var(--text); line-height: 1.5; }
</style>
