<script setup lang="ts">
import { useRouter } from 'vue-router'
import Icon from '../ui/Icon.vue'
import { useBusy } from '../ui/feedback'
import { beginSighting } from './sighting'

const router = useRouter()
const { busy, run } = useBusy()
const begin = () => run(async () => router.push(`/found/${await beginSighting()}`))
</script>

<template>
  <button type="button" class="button" :disabled="busy" @click="begin"><Icon name="plus" />现场发现</button>
</template>
