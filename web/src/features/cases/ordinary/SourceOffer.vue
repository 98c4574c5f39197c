<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import { perform, showSuccess } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'

/** 建立污染源档案 for the party of the case or order with this id. It shows nothing where the server offers nothing. */
const { id } = defineProps<{ id: string }>()
const emit = defineEmits<{ done: [] }>()
const load = useLoad(() => get(`/api/source-offers/${id}`))
const offer = computed(() => load.data.value?.offer)
const open = ref(false)
const model = ref({ kind: 'plant' as Schemas['FoundKind'], name: '', address: '' })
watch(offer, now => { if (now && !open.value) model.value = { kind: 'plant', name: now.name, address: now.address } })

const save = (knownId: string | null = null) => call('POST', `/api/source-offers/${id}`, { ...model.value, knownId })
async function onLinked() {
  showSuccess('已归入污染源档案')
  emit('done')
  await load.reload()
}
async function linkToSource(knownId: string) {
  if (await perform(() => save(knownId))) await onLinked()
}
</script>

<template>
  <div v-if="offer" class="source-offer no-print">
    <span>{{ plainText(offer.party) }}{{ offer.known.length ? '可能已有档案，这一件还没有归入。' : '还没有污染源档案，抽查和下次举报都找不到它。' }}</span>
    <el-button v-for="one in offer.known" :key="one.id" size="small" @click="linkToSource(one.id)">归入{{ plainText(one.name) }}</el-button>
    <el-button size="small" @click="open = true">建立污染源档案</el-button>
    <ActionDialog v-model="model" v-model:open="open" title="建立污染源档案" verb="建档" next="举报件、线索、任务、责令改正和案件一并归入。建错的可以在档案里修改或者合并。"
      :save="() => save()" @done="onLinked">
      <FormField v-slot="{ id: field }" field="kind" label="种类">
        <el-radio-group :id="field" v-model="model.kind" aria-label="种类">
          <el-radio-button v-for="({ word }, key) in words.FoundKind" :key="key" :value="key">{{ word }}</el-radio-button>
        </el-radio-group>
      </FormField>
      <FormField v-slot="{ id: field }" field="name" label="名称" required hint="没有字号的，写明谁的什么场所。">
        <el-input :id="field" v-model="model.name" maxlength="100" />
      </FormField>
      <FormField v-slot="{ id: field }" field="address" label="地址" required><el-input :id="field" v-model="model.address" maxlength="200" /></FormField>
      <p v-if="offer.creditCode || offer.representative" class="hint">
        一并记入：{{ plainText([offer.creditCode, offer.representative].filter(Boolean).join('，')) }}。行业和排放口以后在档案里补。
      </p>
    </ActionDialog>
  </div>
</template>

<style scoped>
.source-offer { display: flex; flex-wrap: wrap; align-items: center; margin: var(--gap-2) 0; font-size: 13px; }
.source-offer > span { margin-right: var(--gap-2); }
</style>
