<script setup lang="ts">
import { computed, ref } from 'vue'
import FileLinks from '../FileLinks.vue'
import RequestForm from '../RequestForm.vue'
import StateTag from '../StateTag.vue'
import { plainText, shortText } from '../format'
import { presentCopyOf, type PaperCopies } from './useSignedCopies'

/** Shows whether a paper has its signed or stamped copy, and lets those who handle the matter add, replace and withdraw it. */
const props = defineProps<{ paper?: PaperCopies }>()
const emit = defineEmits<{ changed: [] }>()
const present = computed(() => presentCopyOf(props.paper))
const name = computed(() => `${props.paper?.title} ${props.paper?.number ?? ''}`.trim())
const isShown = ref(false)
const isUploading = ref(false)
const isWithdrawing = ref(false)
</script>

<template>
  <span v-if="paper" class="signed-copy no-print">
    <a v-if="paper.heldFileId" :href="`/api/files/${paper.heldFileId}`" target="_blank" rel="noopener" :title="paper.blocked ?? undefined">
      <StateTag word="已有送达凭证" tone="good" />
    </a>
    <button v-if="present" type="button" class="as-link" :aria-label="`查看${name}的签章件`" @click="isShown = true">
      <StateTag word="已有签章件" tone="good" />
    </button>
    <template v-else>
      <button v-if="!paper.blocked" type="button" class="as-link" @click="isUploading = true">上传签章件</button>
      <button v-if="paper.copies.length" type="button" class="as-link" @click="isShown = true">已撤回的签章件</button>
    </template>
    <el-dialog v-if="isShown" v-model="isShown" :title="`签章件：${name}`" width="min(620px, 94vw)" append-to-body>
      <section v-for="copy in paper.copies" :key="copy.id" class="copy">
        <p>
          <StateTag v-if="copy.endedAt" word="不再使用" tone="paused" /><StateTag v-else word="在卷" tone="good" />
          {{ plainText(copy.addedByName) }} {{ shortText(copy.addedAt) }} 上传
        </p>
        <FileLinks :ids="copy.fileIds" />
        <p v-if="copy.endedAt" class="hint">
          {{ plainText(copy.endedByName ?? '') }} {{ shortText(copy.endedAt) }} 撤下，理由：{{ plainText(copy.endedReason ?? '') }}
        </p>
      </section>
      <p v-if="paper.blocked" class="hint">{{ paper.blocked }}</p>
      <template v-if="present && !paper.blocked" #footer>
        <el-button v-if="paper.mayWithdraw" @click="isShown = false; isWithdrawing = true">撤回</el-button>
        <el-button type="primary" @click="isShown = false; isUploading = true">更换</el-button>
      </template>
    </el-dialog>
    <RequestForm v-if="isUploading" v-model:open="isUploading" :path="`/api/papers/${paper.paperId}/signed-copy`" :title="present ? '更换签章件' : '上传签章件'"
      :about="[['文书', name]]" :overrides="{ reason: present ? { required: true } : null }" :extra-body="{ replaces: present?.id }"
      next="案卷将使用签章件。" tells @done="emit('changed')" @stale="emit('changed')" />
    <RequestForm v-if="isWithdrawing" v-model:open="isWithdrawing" :path="`/api/papers/${paper.paperId}/signed-copy/withdraw`" title="撤回签章件"
      :about="[['文书', name]]" :extra-body="{ copyId: present?.id }" next="原文件和理由仍可查阅。" tells @done="emit('changed')" @stale="emit('changed')" />
  </span>
</template>

<style scoped>
.signed-copy { display: inline-flex; flex-wrap: wrap; gap: var(--gap-2); align-items: center; font-size: 13px; }
.copy { display: grid; gap: var(--gap-1); padding-bottom: var(--gap-3); margin-bottom: var(--gap-3); border-bottom: 1px solid var(--line); }
</style>
