<script setup lang="ts">
import { useClosing } from './uploads'

/** A drawer with a form. It asks for confirmation before typed text or running uploads are lost. The form's 取消 calls `close`, which asks too. */
withDefaults(defineProps<{ title: string, width?: number }>(), { width: 620 })
const open = defineModel<boolean>({ required: true })
const close = useClosing(() => { open.value = false })
</script>

<template>
  <el-drawer v-model="open" :title="title" :size="`min(${width}px, 96vw)`" append-to-body destroy-on-close :before-close="close">
    <slot :close="close" />
  </el-drawer>
</template>
