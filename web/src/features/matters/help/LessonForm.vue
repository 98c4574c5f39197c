<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { call, get } from '@/api/client'
import type { StoredFile } from '@/api/served'
import { loadIndustries, useChoices } from '@/features/registry/sources/useChoices'
import ActionDialog from '@/ui/ActionDialog.vue'
import FileUpload from '@/ui/FileUpload.vue'
import FormField from '@/ui/FormField.vue'
import { showSuccess } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { today } from '@/ui/format'

/** 发布培训: the form for the reading material, the enterprises that must read it and the deadline. */
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [] }>()
const { industries } = useChoices()
const industryGroups = computed(() => industries.value.flatMap(section => section.children ?? []))
const labels = useLoad(() => get('/api/labels', { size: 200 }), false)
const emptyModel = () => ({ title: '', text: '', dueOn: today(14), files: [] as StoredFile[], industries: [] as string[], label: '' })
const model = ref(emptyModel())
watch(open, now => {
  if (!now) return
  model.value = emptyModel()
  void loadIndustries()
  void labels.reload()
})

async function save() {
  const { files, label, ...rest } = model.value
  const createdLesson = await call('POST', '/api/lessons', { ...rest, label: label || null, fileIds: files.map(file => file.id) })
  showSuccess(`已发给 ${createdLesson.enterprises} 家企业`)
}
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" title="发布培训" verb="发布" next="进入这些企业的待办，读完后由本人确认。" :save="save" @done="emit('done')">
    <FormField v-slot="{ id }" field="title" label="标题" required>
      <el-input :id="id" v-model="model.title" maxlength="60" placeholder="例如：危险废物贮存新标准" />
    </FormField>
    <FormField v-slot="{ id }" field="text" label="内容" required>
      <el-input :id="id" v-model="model.text" type="textarea" :rows="6" maxlength="10000" />
    </FormField>
    <FormField v-slot="{ id }" field="fileIds" label="附件" hint="课件、标准全文。"><FileUpload :id="id" v-model="model.files" /></FormField>
    <FormField v-slot="{ id }" field="industries" label="行业" hint="不选就是管辖范围内的全部在产企业。">
      <el-select :id="id" v-model="model.industries" multiple filterable clearable placeholder="全部行业">
        <el-option v-for="one in industryGroups" :key="one.value" :value="one.value" :label="one.label" />
      </el-select>
    </FormField>
    <FormField v-if="labels.data.value?.items.length" v-slot="{ id }" field="label" label="标签">
      <el-select :id="id" v-model="model.label" clearable filterable placeholder="不按标签">
        <el-option v-for="one in labels.data.value.items" :key="one.id" :value="one.name" :label="`${one.name}（${one.sources} 家）`" />
      </el-select>
    </FormField>
    <FormField v-slot="{ id }" field="dueOn" label="学习期限" required>
      <el-date-picker :id="id" v-model="model.dueOn" value-format="YYYY-MM-DD" :clearable="false" />
    </FormField>
  </ActionDialog>
</template>
