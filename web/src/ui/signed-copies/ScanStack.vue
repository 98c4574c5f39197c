<script setup lang="ts">
import { defineAsyncComponent, ref, watch } from 'vue'
import { takesScan, type PaperCopies } from './useSignedCopies'

/** The button under a list of papers by which their signed copies are uploaded together. */
defineProps<{ papers: readonly PaperCopies[] }>()
const emit = defineEmits<{ changed: [] }>()
const ScanStackForm = defineAsyncComponent(() => import('./ScanStackForm.vue'))
const isOpen = ref(false)
// Some papers may have been saved even if the dialog is cancelled.
watch(isOpen, now => { if (!now) emit('changed') })
</script>

<template>
  <p v-if="isOpen || papers.some(takesScan)" class="no-print gap-above">
    <el-button size="small" @click="isOpen = true">批量上传签章件</el-button>
    <ScanStackForm v-if="isOpen" v-model:open="isOpen" :papers="papers" />
  </p>
</template>
