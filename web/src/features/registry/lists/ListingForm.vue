<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { call, get } from '@/api/client'
import type { RowOf, Schemas } from '@/api/served'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import { groundText } from './ground'

/** Proposes a source for a list. The grounds that would exclude it are shown immediately. */
const props = defineProps<{ source?: { id: string, name: string } }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [] }>()

const lists = shallowRef<Schemas['SourceList'][]>([])
const firms = shallowRef<Pick<RowOf<'/api/sources'>, 'id' | 'name'>[]>([])
const emptyForm = () => ({ enterpriseId: props.source?.id ?? '', list: 'positive', category: '', reason: '' })
const model = ref(emptyForm())
const chosenList = computed(() => lists.value.find(list => list.code === model.value.list))
watch(open, async now => {
  if (!now) return
  model.value = emptyForm()
  firms.value = props.source ? [props.source] : []
  lists.value = await get('/api/listings/lists')
})
async function findFirms(text: string) { if (text.trim()) firms.value = (await get('/api/sources', { q: text, size: 20 })).items }
const save = () => call('POST', '/api/listings', { ...model.value, category: model.value.category || null })
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" title="提出列入名单" verb="提出" next="由执法负责人审核；提出的人不能审核。" :save="save" @done="emit('done')">
    <FormField v-slot="{ id }" field="enterpriseId" label="企业" required>
      <el-select :id="id" v-model="model.enterpriseId" filterable remote :remote-method="findFirms" placeholder="输入名称片段或拼音首字母">
        <el-option v-for="firm in firms" :key="firm.id" :value="firm.id" :label="firm.name" />
      </el-select>
    </FormField>
    <FormField v-slot="{ id }" field="list" label="名单" required :hint="chosenList?.grounds.length
      ? `不能列入的情形：${chosenList.grounds.map(groundText).join('；')}。` : undefined">
      <el-select :id="id" v-model="model.list" @change="model.category = ''">
        <el-option v-for="list in lists" :key="list.code" :value="list.code" :label="list.name" />
      </el-select>
    </FormField>
    <FormField v-if="chosenList?.categories.length" v-slot="{ id }" field="category" label="类别" required>
      <el-select :id="id" v-model="model.category"><el-option v-for="word in chosenList.categories" :key="word" :value="word" :label="word" /></el-select>
    </FormField>
    <FormField v-slot="{ id }" field="reason" label="列入理由" required hint="企业可以看到。">
      <el-input :id="id" v-model="model.reason" type="textarea" :rows="3" maxlength="500" />
    </FormField>
  </ActionDialog>
</template>
