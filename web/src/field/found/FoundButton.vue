<script setup lang="ts">
import { useRouter } from 'vue-router'
import Icon from '../ui/Icon.vue'
import { useBusy } from '../ui/feedback'
import { beginSighting } from './sighting'

const router = useRouter()
const { busy, run } = useBusy()
const startSighting = () => run(async () => router.push(`/found/${await beginSighting()}`))
</script>

<template>
  <button type="button" class="button" :disabled="busy" @click="startSighting"><Icon name="plus" />现场发现</button>
</template>
