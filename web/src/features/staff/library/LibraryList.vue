<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { call } from '@/api/client'
import type { RowOf } from '@/api/served'
import { words } from '@/api/words'
import { loadIndustries, useChoices } from '@/features/registry/sources/useChoices'
import { useSession } from '@/frame/session'
import RequestForm from '@/ui/RequestForm.vue'
import ListPage from '@/ui/ListPage.vue'
import { perform, confirmAction } from '@/ui/feedback'
import StateTag from '@/ui/StateTag.vue'
import { dayText, plainText } from '@/ui/format'
import { useKinds } from './choices'
import ChoiceSelect from './ChoiceSelect.vue'
import GuideFiles from './GuideFiles.vue'

type Item = RowOf<'/api/equipment-library'>

const session = useSession()
const kinds = useKinds()
const { industries } = useChoices()
void loadIndustries()
const groups = computed(() => Object.fromEntries(industries.value.flatMap(section => section.children ?? []).map(group => [group.value, group.label])))

const editedItem = shallowRef<Item>()
const isFormOpen = ref(false)
const openForm = (item?: Item) => { [editedItem.value, isFormOpen.value] = [item, true] }
async function remove(item: Item, close: () => void) {
  if (!await confirmAction(`删除《${item.title}》后无法恢复。`, '删除')) return
  await perform(() => call('DELETE', `/api/equipment-library/${item.id}`), '已删除')
  close()
}
</script>

<template>
  <ListPage name="equipment-library" path="/api/equipment-library" :by-division="false" search-for="标题、内容、装备、行业"
    :row-title="item => item.title" :empty="{ title: '暂无资料', detail: '微讲堂、使用案例和检测教材在此收录，可按装备和行业查找。由装备管理员收录。' }">
    <template #filters="{ filter }">
      <ChoiceSelect v-model="filter.kind" label="装备种类" :choices="kinds" />
      <ChoiceSelect v-model="filter.industry" label="行业" :choices="groups" />
    </template>
    <template #actions="{ reload }">
      <el-button v-if="session.may('keepEquipment')" type="primary" @click="openForm()">收录资料</el-button>
      <RequestForm v-model:open="isFormOpen" :method="editedItem ? 'PUT' : 'POST'" :title="editedItem ? '修改资料' : '收录资料'" verb="保存"
        :path="editedItem ? `/api/equipment-library/${editedItem.id}` : '/api/equipment-library'"
        :initial="{ shelf: 'talk', ...editedItem, fileIds: editedItem?.files }" :order="['shelf', 'title', 'kinds', 'industries']"
        :overrides="{ shelf: { kind: 'radio' }, kinds: { choices: kinds }, industries: { choices: groups } }" :extra-body="{ version: editedItem?.version }"
        @done="reload" />
    </template>
    <template #drawer="{ row, close }">
      <p class="in-row">
        <StateTag v-bind="words.LibraryShelf[row.shelf]" /><StateTag v-for="name in row.about" :key="name" :word="name" />
        <span class="hint">{{ plainText(row.byName) }} {{ dayText(row.at) }}</span>
      </p>
      <p v-for="(line, at) in row.text.split('\n')" :key="at" class="text">{{ plainText(line) }}</p>
      <GuideFiles :files="row.files" :at="`/api/equipment-library/${row.id}`" />
      <p v-if="row.mayChange" class="text">
        <el-button @click="close(); openForm(row)">修改</el-button><el-button type="danger" plain @click="remove(row, close)">删除</el-button>
      </p>
    </template>
  </ListPage>
</template>

<style scoped>
.text { margin: var(--gap-3) 0; font-size: 15px; line-height: 1.7; }
</style>
