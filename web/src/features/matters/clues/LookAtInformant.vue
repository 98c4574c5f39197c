<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { get } from '@/api/client'
import { reasonField } from '@/ui/formOptions'
import RequestForm from '@/ui/RequestForm.vue'
import { plainText } from '@/ui/format'

interface Informant { name?: string, phone?: string, words: { label: string, text: string }[] }

/** 查看举报人 of a complaint or clue: asks for the purpose, then shows the informant's identity and the original texts. */
const props = defineProps<{ id: string, of: 'complaints' | 'clues', files?: { id: string, name: string }[] }>()
const isDialogOpen = ref(false)
const version = ref(0)
const informant = shallowRef<Informant>()
async function openDialog() {
  version.value = (props.of === 'clues' ? await get(`/api/clues/${props.id}`) : await get(`/api/complaints/${props.id}`)).version
  isDialogOpen.value = true
}
</script>

<template>
  <div class="gap-above">
    <el-button v-if="!informant" size="small" @click="openDialog">查看举报人</el-button>
    <dl v-else class="seen term-list">
      <template v-if="informant.name || informant.phone">
        <dt>举报人</dt><dd class="person written">{{ plainText(informant.name ?? '') || '未留姓名' }}　{{ informant.phone || '未留电话' }}</dd>
      </template>
      <template v-for="(one, at) in informant.words" :key="at"><dt>{{ plainText(one.label) }}</dt><dd class="written">{{ plainText(one.text) }}</dd></template>
      <template v-if="files?.length">
        <dt>下载原件</dt>
        <dd class="written"><a v-for="file in files" :key="file.id" :href="`/api/${of}/${id}/originals/${file.id}`">{{ plainText(file.name) }}</a></dd>
      </template>
    </dl>
    <RequestForm v-model:open="isDialogOpen" :path="`/api/${of}/${id}/informant`" title="查看举报人" verb="查看" next="查看的时间、人员和用途记入办理记录。"
      :own="reasonField('用途')" :extra-body="{ version }" @done="answer => { informant = answer as Informant }" />
  </div>
</template>

<style scoped>
.seen { margin: 0; padding: var(--gap-3); border-radius: var(--radius); background: var(--accent-soft); }
a { margin-right: var(--gap-3); }
</style>
